export const message = (i) => ({ url: `/orders/${i}`, user: { id: i } });
export const reply = ({ url, user }) => ({ status: 200, body: { url, id: user.id } });
