export const resize = (item) => item;
