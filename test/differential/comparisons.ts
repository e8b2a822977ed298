/** The comparisons of `npm run test:compare`. The first three need only ansible-core. */
export const comparisons: Readonly<Record<string, string>> = {
  projects: 'test/differential/projects.test.ts',
  keywords: 'test/differential/keywords/keywords.test.ts',
  templates: 'test/differential/templates/templates.test.ts',
  modules: 'test/differential/modules/modules.test.ts',
}
