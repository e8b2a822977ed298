/** The API that the shipped roles import from `tsplay/kit`. Unlike `tsplay`, it may change in any release. */

export { commandLine, commandText, optionText } from '../advice.js'
export { creation, deletion, execution, type Phrase, phraseTexts } from '../changes.js'
export {
  createReadStream,
  existsSync,
  markInput,
  readdir,
  readdirSync,
  readFileSync,
  realpathSync,
  stat,
  statSync,
} from '../disk.js'
export { didYouMean, editDistance } from '../errors.js'
export {
  cidrContains,
  cidrCount,
  cidrHost,
  cidrsOverlap,
  ipVersion,
  isCidr,
  readAddress,
  writeAddress,
} from '../expression/helpers/addresses.js'
export { text as helperText } from '../expression/helpers/argument.js'
export { readFile, readStoredFile } from '../expression/helpers/controller.js'
export { combine, fromYaml, toYaml } from '../expression/helpers/data.js'
export { sha256 } from '../expression/helpers/text.js'
export { markVolatile } from '../expression/variable-cache.js'
export { versionCompare } from '../expression/versions.js'
export { amount, hostList, hostRanges } from '../host-ranges.js'
export { isMapping } from '../json.js'
export { createLimit } from '../limits.js'
export { command } from '../modules/commands/command.js'
export { runScript } from '../modules/commands/script.js'
export type { Outline, OutlineChange, OutlineInput } from '../modules/control/outline.js'
export { reason } from '../modules/control/problem.js'
export { type ArgumentOption, checkOption } from '../modules/control/validate-argument-spec.js'
export { filesOfTar } from '../modules/files/archive/tar-files.js'
export { copy } from '../modules/files/copy.js'
export { expandPath, findPath } from '../modules/files/lib/fragments.js'
export { curlOrWget } from '../modules/files/lib/web-get.js'
export { tarOfTexts } from '../modules/files/sync/tar.js'
export { template } from '../modules/files/template.js'
export { sortedPorts } from '../modules/firewall/ufw/rule.js'
export { httpGet } from '../modules/kit/http-get.js'
export { independentReads } from '../modules/kit/independent-reads.js'
export type { Completed, ResultFields } from '../modules/kit/module.js'
export { HostError } from '../modules/kit/module.js'
export {
  mustRun,
  outputFields,
  outputLines,
  outputText,
  readJson,
  scriptFailure,
} from '../modules/kit/outcome.js'
export {
  bool,
  int,
  name,
  nameList,
  path,
  port,
  reveal,
  seconds,
  secretLine,
  text,
  textList,
  withoutNul,
  word,
} from '../modules/kit/schema.js'
export { shellScript, yesNo } from '../modules/kit/script.js'
export { isCommand, joinExpandedWords, joinWords, splitShellWords } from '../modules/kit/shell-words.js'
export { withoutEffect } from '../modules/kit/without-effect.js'
export { service } from '../modules/services/service.js'
export {
  asProblem,
  type Problem,
  problemText,
  type Reason,
  type Remedy,
  refusal,
  withCode,
  withDefaultCode,
  wrongSetting,
} from '../problems.js'
export { replaceFile } from '../replace-file.js'
export { createRedactor } from '../secrets/redact.js'
export { holdsSecret, mapSettings, maskSecrets, secretsIn } from '../secrets/rule/in-data.js'
export { maskFile } from '../secrets/rule/in-text.js'
export { Secret } from '../secrets/secret.js'
export { needsSops } from '../secrets/sops.js'
export { isVaulted } from '../secrets/vault/envelope.js'
export type { Decryption } from '../source.js'
export { formatLine, formatPosition } from '../source.js'
export { sumBy } from '../sum.js'
export type { TomlTable, TomlValue } from '../syntax/toml.js'
export { isTomlTable, parseToml, tomlKey, tomlValue } from '../syntax/toml.js'
export { updateYaml } from '../syntax/update-yaml.js'
export type { WrittenScalar } from '../syntax/yaml-data.js'
export { jsonForYaml, parseYamlStream, placeIn } from '../syntax/yaml-stream.js'
export { sharedCalls } from '../transport/shared-calls.js'
export { typedValue } from '../vars/typed.js'
export { aws4, loadX509 } from './packages.js'
export { documentedVariables } from './role-options.js'
