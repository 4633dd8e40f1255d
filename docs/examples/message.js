export const message = (i) => ({ time: Date.now(), request: { url: `/orders/${i}` }, userId: i % 3 ? i : undefined });
