/** Exports that Node.js does not detect. */
Object.assign(module.exports, { double: (number) => 2 * number });
