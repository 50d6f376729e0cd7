/** Collects what the files and servers on the command line say about the deployments. */
import type { DeploymentFiles, ReadFile } from '../deployment/readDeployments.ts';
import { Secrets } from '../../../model/formats/secrets/Secrets.ts';
import { gather, NOTHING, type Gathered } from '../texts/gather.ts';
import { lineRanges } from '../texts/parts/lineRanges.ts';
import { fact, type Fact, type TextReading } from '../texts/TextReading.ts';

/** The files of a check, with the deployments that they create. */
export interface SourceFiles extends DeploymentFiles {
  readonly all: readonly ReadFile[];
  /** Reads the deployments again, with the given texts in place of their files. */
  readonly readAgain: (edited: ReadonlyMap<string, string>) => Promise<DeploymentFiles>;
}

export class Sources {
  /** The texts and replies, merged as if they described one deployment. */
  gathered: Gathered = NOTHING;
  readonly texts: (readonly [source: string, reading: TextReading])[] = [];
  /** The addresses of the servers that were queried. */
  readonly servers = new Set<string>();
  readonly assumptions: Fact[] = [];
  readonly notes: Fact[] = [];
  readonly secrets = new Secrets();

  /** Returns the sources of one of several deployments. */
  only(isKept: (source: string) => boolean): Sources {
    const own = new Sources();
    for (const [source, reading] of this.texts) if (isKept(source)) own.add(source, [reading]);
    for (const server of this.servers) if (isKept(server)) own.servers.add(server);
    if (own.servers.size > 0) own.assumptions.push(...this.assumptions);
    return own;
  }

  /** The names of the files, without the servers. */
  get files(): readonly string[] {
    const all = new Set(this.texts.map(([source]) => source));
    return [...all.difference(this.servers)];
  }

  /** @param source a file's name, or a server's `host:port` */
  add(source: string, readings: readonly TextReading[]): void {
    const ranges = lineRanges(readings.flatMap(({ unreadLines = [] }) => unreadLines));
    if (ranges.length > 0)
      this.notes.push(fact('noteUnreadLines', { name: source, lines: listNames(ranges) }));
    for (const reading of readings) {
      this.gathered = gather(this.gathered, source, reading);
      this.texts.push([source, reading]);
      for (const [name, value] of (reading.confs ?? []).flatMap(({ config }) =>
        Object.entries(config),
      ))
        this.secrets.read(`${name} ${value}`);
    }
  }
}

const NAMES_MAX = 5;

/** Lists names as a parameter of a fact. */
export function listNames(names: readonly string[]): string {
  const more = names.length > NAMES_MAX ? `, … (+${names.length - NAMES_MAX})` : '';
  return `${names.slice(0, NAMES_MAX).join(', ')}${more}`;
}
