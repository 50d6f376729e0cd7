/**
 * Records the messages that a page would receive in the first seconds of a run, using a fake clock
 * instead of real time.
 */
import { assert } from '../../model/base/assert.ts';
import { FrameHeader, readFrame } from '../../model/protocol/Frame.ts';
import type { Requests, RequestName, RunOpened, ToPage } from '../../model/protocol/messages.ts';
import type { ViewSubscription } from '../../model/protocol/ViewSubscription.ts';
import type { Opening, EventMessage } from '../../model/protocol/Opening.ts';
import type { Engine } from '../../simulator/engine/Engine.ts';
import { PlaybackHost } from './PlaybackHost.ts';

/**
 * Runs the playback layer (`PlaybackHost`) against a fake web page, which returns each display frame's
 * buffer immediately.
 */
class Recorder {
  nowMs = 0;
  messages: { readonly atMs: number; readonly message: EventMessage }[] = [];
  private readonly host: PlaybackHost;
  private readonly answers: unknown[] = [];
  private turns: { readonly dueMs: number; readonly turn: () => void }[] = [];

  constructor(engine: Engine) {
    const port = {
      nowMs: () => this.nowMs,
      schedule: (delayMs: number, turn: () => void) =>
        void this.turns.push({ dueMs: this.nowMs + delayMs, turn }),
      post: (message: ToPage) => this.take(message),
      // A stub codec. Compression is needed only for links and files.
      codec: { deflate: () => {}, inflate: () => {} },
    };
    this.host = new PlaybackHost(port, engine);
    this.host.start();
  }

  /** @returns the value of the reply */
  ask<K extends RequestName>(name: K, payload: Requests[K][0]): Requests[K][1] {
    const asked = this.answers.length;
    this.host.receive({ id: asked, name, payload });
    while (this.answers.length === asked) this.turnOnce();
    return this.answers[asked] as Requests[K][1];
  }

  /** Advances the fake wall clock. */
  wait(ms: number): void {
    const endMs = this.nowMs + ms;
    while (this.turns.some(({ dueMs }) => dueMs <= endMs)) this.turnOnce();
    this.nowMs = endMs;
  }

  private turnOnce(): void {
    const [next] = this.turns.toSorted((a, b) => a.dueMs - b.dueMs);
    assert(next !== undefined, 'a host with a pending request has work scheduled');
    this.turns.splice(this.turns.indexOf(next), 1);
    this.nowMs = Math.max(this.nowMs, next.dueMs);
    next.turn();
  }

  private take(message: ToPage): void {
    if (message.kind === 'answer') {
      assert(message.answer.ok, 'a recorded request is never refused');
      this.answers.push(message.answer.value);
      return;
    }
    this.messages.push({
      atMs: this.nowMs,
      message: message.name === 'frame' ? copyOf(message) : message,
    });
    if (message.name !== 'frame') return;
    const { buffer } = message.payload;
    const turn = (): void => this.host.receive({ name: 'frame.return', buffer });
    this.turns.push({ dueMs: this.nowMs, turn });
  }
}

/** Copies a display frame without the unused capacity at the end of its buffer. */
function copyOf({ payload }: Extract<EventMessage, { readonly name: 'frame' }>): EventMessage {
  const { buffer } = payload;
  const byteLength = readFrame(buffer).header[FrameHeader.byteLength] ?? 0;
  return { kind: 'event', name: 'frame', payload: { buffer: buffer.slice(0, byteLength) } };
}

/** Opens the run with `request`, and records `lastsMs` of playback. */
export function recordOpening(
  engine: Engine,
  request: Opening['request'],
  wants: ViewSubscription,
  lastsMs: number,
): Opening {
  const recorder = new Recorder(engine);
  recorder.ask('view.subscribe', wants);
  const answer: RunOpened = recorder.ask('run.open', request);
  const fromMs = recorder.nowMs;
  recorder.ask('transport.play', null);
  recorder.wait(lastsMs);
  const [ready, ...messages] = recorder.messages;
  assert(
    ready?.message.name === 'host.ready',
    'the first message from a host announces that it is ready',
  );
  const sinceMs = (atMs: number): number => Math.max(0, Math.round(atMs - fromMs));
  return {
    ready: ready.message,
    request,
    answer,
    messages: messages
      .filter(({ message }) => message.name !== 'run.replaced')
      .filter(({ message }) => message.name !== 'transport.state' || message.payload.playing)
      .map(({ atMs, message }) => ({ atMs: sinceMs(atMs), message })),
  };
}
