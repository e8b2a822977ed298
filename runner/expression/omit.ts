/** The value of the `omit` variable. An argument, key or list item with this value is dropped. */
export const omit: unique symbol = Symbol('omit')
