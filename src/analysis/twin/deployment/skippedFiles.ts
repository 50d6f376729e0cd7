/** Reports the servers and proxies in the files that no reader has turned into a workload. */
import { baseName } from '../../../model/base/paths.ts';
import type { Place } from '../../../model/formats/yaml/Place.ts';
import type { Fact } from '../texts/TextReading.ts';
import { isServerImage } from './container/leftOut.ts';
import { toolOf } from './otherTools.ts';
import { untestedAt } from './problemAt.ts';
import type { Project, SourceFile } from './Project.ts';
import { PROXIES_SERVER, unknownProxy } from './proxies.ts';
import { commandsIn, serverCallsIn } from './readCommands.ts';
import type { DeployedWorkload } from './Workload.ts';

/** Matches the definitions of an ECS task, an Azure container group, a Nomad job and a Podman unit. */
const OTHER_FORMAT = /containerDefinitions|Microsoft\.ContainerInstance|^job +"|^\[Container\]/im;
const IMAGE_KEY = /\bimage["']?[ \t]*[:=][ \t]*["']?([^\s"',]+)/gi;
const SCRIPT_NAME = /^[^.]+$|\.(?:sh|service)$/;
/** These files build an image, define a CI job, or are prose. */
const NO_SCRIPT =
  /^(?:dockerfile|containerfile|jenkinsfile|readme|changelog|changes|install|notes|todo)$/i;
const CONTAINER_RUN = /\b(?:docker|podman|nerdctl) +(?:container +|service +)?(?:run|create) /;
/** After its image, a server's command has nothing, an option, a file or the program, or the shell's next operator. */
const SERVER_COMMAND = /^(?:$|[-&|;>#]|2>)|-(?:server|sentinel)$|\.conf$/;

/** The other options of `docker run` take a value, which may look like an image. */
const FLAG = /^-[ditP]+$|^--(?:rm|detach|init|privileged|read-only|interactive|tty)$|^-.*=/;
const PROXY_FILE = /(?:haproxy|nutcracker|twemproxy|predixy|envoy)[^/]*\.(?:cfg|conf|ya?ml)$/i;

export function findSkipped(
  workloads: readonly DeployedWorkload[],
  project: Project,
): readonly Fact[] {
  const read = new Set(workloads.map(({ at }) => at.file));
  const hasProxy = project.facts.some(({ code }) => /^(?:one|unknown)Proxy$/.test(code));
  return project.files.flatMap((file) => {
    const { name, text } = file;
    if (toolOf(file) !== null) return [];
    const isProxy =
      PROXY_FILE.test(name) && PROXIES_SERVER.test(text) && !/^(?:kind|services):/m.test(text);
    if (isProxy) return hasProxy ? [] : unknownProxy(baseName(name), { file: name, line: 1 });
    const at =
      findDefinition(file) ??
      (read.size > 0 ? findCommand(file, read.has(name), project) : undefined);
    return at ? untestedAt('unknownSkippedServer', baseName(name), at, { ...at }) : [];
  });
}

function findDefinition({ name, text }: SourceFile): Place | undefined {
  if (!OTHER_FORMAT.test(text)) return undefined;
  const found = text.matchAll(IMAGE_KEY).find(([, image = '']) => isServerImage(image));
  return found && { file: name, line: text.slice(0, found.index).split('\n').length };
}

/** @param isRead whether the file's calls of a server have become workloads */
function findCommand(
  { name, text }: SourceFile,
  isRead: boolean,
  project: Project,
): Place | undefined {
  const own = baseName(name);
  if (!SCRIPT_NAME.test(own) || NO_SCRIPT.test(own)) return undefined;
  // An image may have this script as its entrypoint, and is reported itself if it is unknown.
  const isOfImage =
    project.used.has(name) ||
    project.files.some((one) => /dockerfile/i.test(baseName(one.name)) && one.text.includes(own));
  return commandsIn(text, name).find(({ text: command, at }) => {
    if (/^\s*@?(?:echo|printf)\b/.test(command)) return false;
    if (serverCallsIn(command, at, project).length > 0) return !isRead && !isOfImage;
    const [image = '', first = ''] = imageAndCommandOf(command);
    return (
      isServerImage(image) &&
      SERVER_COMMAND.test(first) &&
      !/--entrypoint[ =]\S*(?:cli|benchmark|sh)\b/.test(command)
    );
  })?.at;
}

/** Returns the words of a `docker run` command from its image on, or an empty list. */
function imageAndCommandOf(command: string): readonly string[] {
  const [, rest = ''] = command.split(CONTAINER_RUN);
  const words = rest.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? [];
  const isValue = (at: number): boolean =>
    words[at - 1]?.startsWith('-') === true && !FLAG.test(words[at - 1] ?? '');
  const start = words.findIndex((word, at) => !word.startsWith('-') && !isValue(at));
  return start < 0 ? [] : words.slice(start).map((word) => word.replaceAll(/["']/g, ''));
}
