/**
 * A host for tests, with a manual clock, a fake page that records every message, and Node's
 * deflate.
 */
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import type { Engine } from '../../src/simulator/engine/Engine.ts';
import { answerDiagnosis } from '../../src/playback/host/answerDiagnosis.ts';
import { PlaybackHost } from '../../src/playback/host/PlaybackHost.ts';
import type { HostPort } from '../../src/playback/host/HostPort.ts';
import type { Codec } from '../../src/model/formats/runs/Codec.ts';
import type {
  Answer,
  EventName,
  RequestName,
  Requests,
  ToPage,
  HostEvents,
} from '../../src/model/protocol/messages.ts';

export const nodeCodec: Codec = {
  deflate: (bytes, done) => done(new Uint8Array(deflateRawSync(bytes))),
  inflate(packed, bytesMax, done) {
    try {
      done(new Uint8Array(inflateRawSync(packed, { maxOutputLength: bytesMax })));
    } catch (thrown) {
      done(thrown instanceof RangeError ? 'tooLarge' : 'corrupt');
    }
  },
};

export class HostBench {
  nowMs = 0;
  /** How far each read of the clock advances it, to simulate work that takes time. */
  lookMs = 0;
  /** Whether the page returns frame buffers immediately. */
  returnsFrames = true;
  readonly messages: ToPage[] = [];
  readonly host: PlaybackHost;
  private turns: { readonly dueMs: number; readonly turn: () => void }[] = [];
  private answers = new Map<number, Answer<unknown>>();
  private lastId = 0;

  constructor(engine: Engine, port: Partial<HostPort> = {}) {
    this.host = new PlaybackHost(
      {
        nowMs: () => (this.nowMs += this.lookMs),
        schedule: (delayMs, turn) => this.turns.push({ dueMs: this.nowMs + delayMs, turn }),
        post: (message) => this.take(message),
        codec: nodeCodec,
        ...port,
      },
      engine,
      (done) => done(answerDiagnosis),
    );
    this.host.start();
  }

  /** Sends a request. The returned function gives the reply, or undefined until there is one. */
  send<K extends RequestName>(name: K, payload: unknown): () => Answer<Requests[K][1]> | undefined {
    const id = ++this.lastId;
    this.host.receive({ id, name, payload });
    return () => this.answers.get(id) as Answer<Requests[K][1]> | undefined;
  }

  /** Sends a request and runs the host until it replies. */
  ask<K extends RequestName>(name: K, payload: Requests[K][0]): Answer<Requests[K][1]> {
    const answer = this.send(name, payload);
    for (let turns = 0; turns < 100_000 && answer() === undefined; turns++) this.turnOnce();
    const given = answer();
    if (given === undefined) throw new Error(`${name} was never answered`);
    return given;
  }

  /** As `ask`, for requests that must succeed. */
  get<K extends RequestName>(name: K, payload: Requests[K][0]): Requests[K][1] {
    const answer = this.ask(name, payload);
    if (!answer.ok) throw new Error(`${name}: ${answer.error.text}`);
    return answer.value;
  }

  /** Advances the wall clock. */
  wait(ms: number): void {
    const endMs = this.nowMs + ms;
    while (this.turns.some(({ dueMs }) => dueMs <= endMs)) this.turnOnce();
    this.nowMs = Math.max(this.nowMs, endMs);
  }

  events<K extends EventName>(name: K): readonly HostEvents[K][] {
    return this.messages.flatMap((message) =>
      message.kind === 'event' && message.name === name ? [message.payload as HostEvents[K]] : [],
    );
  }

  /** Runs the earliest scheduled task, if there is one. */
  private turnOnce(): void {
    const next = this.turns.toSorted((a, b) => a.dueMs - b.dueMs)[0];
    if (next === undefined) return;
    this.turns.splice(this.turns.indexOf(next), 1);
    this.nowMs = Math.max(this.nowMs, next.dueMs);
    next.turn();
  }

  private take(message: ToPage): void {
    this.messages.push(message);
    if (message.kind === 'answer') this.answers.set(message.id, message.answer);
    else if (message.name === 'frame' && this.returnsFrames) {
      const { buffer } = message.payload;
      this.turns.push({
        dueMs: this.nowMs,
        turn: () => this.host.receive({ name: 'frame.return', buffer }),
      });
    }
  }
}
