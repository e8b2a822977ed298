/** Variables as a test needs them. As in a run, they can be read by their names, and not be listed. */
export const vars = (given: object): never =>
  new Proxy(given, {
    ownKeys: () => {
      throw new Error('a function must not copy all variables')
    },
  }) as never
