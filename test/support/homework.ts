/** A small lesson and the parts of a result, for the tests of homework. */
import type { StudentResult } from '../../src/model/formats/homework/StudentResult.ts';
import type { Lesson } from '../../src/model/formats/lessons/Lesson.ts';
import { ENGINE_VERSION } from '../../src/model/protocol/RunSetup.ts';
import type { WorldInput } from '../../src/model/protocol/WorldInput.ts';
import { stubLocalStorage } from './stubLocalStorage.ts';

const text = (en: string) => ({ en, zh: en });
const A_REPLIED = { reply: 'A', like: 'PONG' } as const;

/** The correct answer to the question depends on the action that is chosen after it. */
export const QUIZ: Lesson = {
  name: 'quiz',
  title: text('Quiz'),
  world: { workload: { clients: 0 } },
  opensAtS: 0.5,
  steps: [
    {
      text: text('Predict.'),
      prediction: {
        question: text('Which node replies?'),
        options: [
          { text: text('A'), isTrue: A_REPLIED },
          { text: text('another node'), isTrue: { not: A_REPLIED } },
          { text: text('no node'), isTrue: { event: 'fault.restart' } },
        ],
      },
    },
    {
      text: text('Choose.'),
      actions: [
        { text: text('Ask B'), commands: ['B> PING'] },
        { text: text('Ask A'), commands: ['A> PING'], solves: true },
      ],
    },
    { text: text('A node has replied.'), waitsS: 0.1, reveals: true },
    { text: text('The end.') },
  ],
  goal: A_REPLIED,
};

export function ping(node: number): WorldInput {
  return { type: 'console.command', console: 0, node, argv: ['PING', 'PONG'], follow: false };
}

export function resultOf(name: string, more: Partial<StudentResult> = {}): StudentResult {
  const empty = { copiedAtS: 0, assignment: null, works: [] };
  return { engineVersion: ENGINE_VERSION, name, seedName: name, ...empty, ...more };
}

/** Replaces the browser's storage with an empty one, until `vi.unstubAllGlobals`. */
export function stubStorage(): void {
  const stored = new Map<string, string>();
  stubLocalStorage({
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, value: string) => stored.set(key, value),
    removeItem: (key: string) => stored.delete(key),
    key: (at: number) => [...stored.keys()][at] ?? null,
    get length() {
      return stored.size;
    },
  });
}
