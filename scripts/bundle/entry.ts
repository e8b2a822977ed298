/** The exports of program.cjs: the CLI, and the public API for programs that import the package. */
export { main } from '../../runner/cli/main.js'
export const api = () => import('../../runner/index.js')
