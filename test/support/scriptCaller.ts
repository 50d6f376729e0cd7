/** A program that runs scripts on a node of a live world, and gets the bytes of the answers. */
import { encodeReply } from '../../src/engine/server/encodeReply.ts';
import type { LiveBench, OutsideProgram } from './liveWorld.ts';

export class ScriptCaller {
  readonly program: OutsideProgram;
  private readonly bench: LiveBench;

  constructor(bench: LiveBench, node = 0) {
    this.bench = bench;
    this.program = bench.connect(node);
  }

  /** Sends a command without waiting; what came before is forgotten. */
  send(...argv: string[]): this {
    this.program.received = '';
    this.program.send(encodeReply(argv, 2));
    return this;
  }

  /** What has come since the last command; waits for its beginning, or the end of the connection. */
  answer(withinMs = 2_000): string {
    const { program, bench } = this;
    for (let ms = 0; ms < withinMs && program.received === '' && program.ended === null; ms++)
      bench.run(1);
    return program.received;
  }

  ask(...argv: string[]): string {
    return this.send(...argv).answer();
  }

  /** A script without keys. */
  run(script: string, ...args: string[]): string {
    return this.ask('EVAL', script, '0', ...args);
  }
}

/** A bulk string. */
export function bulk(text: string): string {
  return encodeReply(text, 2);
}
