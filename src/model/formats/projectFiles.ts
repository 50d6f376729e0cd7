/** The rules by which the lab, Test and `slotscope check` judge a project's files by their names. */

const TOOLING =
  /^(?:.*?\/)??(?:\.(?:git|github|svn|hg|idea|vscode|gradle|mvn|venv|terraform)|node_modules|__pycache__|site-packages|venv|vendor)\//s;
/** Documents and source code are skipped, because they often quote other deployments. */
const CHECKED =
  /^[^.]+$|\.(?:conf|cfg|ya?ml|json|txt|out|sh|tf|tfvars|j2|bicep|nomad|container|service|log(?:\.\d+)?)$/i;
/** These lists of dependencies can be large, and may name a Redis client. */
const LOCK_FILE = /[.-](?:lock|shrinkwrap)\.(?:json|ya?ml)$/i;
/** The services of a CI job are not a deployment. The files of other CI systems are hidden. */
const CI_FILE =
  /(?:^|\/)(?:(?:azure|bitbucket)-pipelines|appveyor|buildspec|cloudbuild|codefresh|codeship-services)[\w.-]*\.ya?ml$/i;

/** Returns the start of a path that is inside a folder of version control, of an editor or of dependencies. */
export function findToolingFolder(path: string): string | undefined {
  return TOOLING.exec(path)?.[0];
}

/** Whether a folder's file with this name is checked even if no other file refers to it. */
export function isCheckedName(name: string): boolean {
  return CHECKED.test(name) && !LOCK_FILE.test(name) && !CI_FILE.test(name);
}
