import { setFlagsFromString } from 'node:v8'

/** The optimizing compiler costs a service more than it saves. Call this after the start: it invalidates the code cache of Node.js. */
export const stopOptimizing = (): void => setFlagsFromString('--max-optimized-bytecode-size=0')
