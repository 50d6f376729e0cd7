/** Collects what the files and servers on the command line say about the deployments. */
import { gather, NOTHING, type Gathered } from '../../twin/texts/gather.ts';
import type { TextReading } from '../../twin/texts/TextReading.ts';

export class Sources {
  /** The texts and replies, which together describe at most one deployment. */
  gathered: Gathered = NOTHING;
  readonly texts: (readonly [source: string, reading: TextReading])[] = [];
  /** The addresses of the servers that were queried. */
  readonly servers = new Set<string>();
  readonly assumptions = new Set<string>();
  readonly notes: string[] = [];

  /** @param source a file's name, or a server's `host:port` */
  add(source: string, readings: readonly TextReading[]): void {
    for (const reading of readings) {
      this.gathered = gather(this.gathered, source, reading);
      this.texts.push([source, reading]);
    }
  }
}

const NAMES_MAX = 5;

export function listNames(names: readonly string[]): string {
  const more = names.length > NAMES_MAX ? ` and ${names.length - NAMES_MAX} more` : '';
  return `${names.slice(0, NAMES_MAX).join(', ')}${more}`;
}
