import { afterEach, expect, test } from 'vitest';
import { SlideKeys, parentOrigin } from '../../../../src/page/app/embed/embedMessages.ts';
import { TAKEOVER } from '../../../../src/content/lessons/failover/takeover.ts';
import { readEmbedding } from '../../../../src/page/store/embedding.ts';
import { lessonStore } from '../../../../src/page/store/lesson/lesson.ts';
import { workspace } from '../../../support/workspace.ts';

afterEach(() => lessonStore.set(workspace, { state: null }));

test('?embed selects the panels beside the topology view', () => {
  expect(readEmbedding('?lang=zh')).toBeNull();
  expect(readEmbedding('?embed')).toEqual({ panels: [] });
  expect(readEmbedding('?embed&panels=timeline,console,../x')).toEqual({
    panels: ['timeline', 'console'],
  });
});

test('messages are sent only to the embedding page', () => {
  expect(parentOrigin('?embed', 'https://blog.example/post/1')).toBe('https://blog.example');
  expect(parentOrigin('?embed&origin=https://deck.example', 'https://x.example/')).toBe(
    'https://deck.example',
  );
  expect(parentOrigin('?embed', '')).toBeNull();
});

function slides(at: number) {
  const given: object[] = [];
  let nowMs = 0;
  const keys = new SlideKeys(workspace, {
    post: (message) => given.push(message),
    nowMs: () => nowMs,
  });
  lessonStore.set(workspace, { state: { lesson: TAKEOVER, at } as never });
  return { keys, given, wait: (ms: number) => (nowMs += ms) };
}

test('keys return to the slide deck before the first step and after the last', () => {
  const first = slides(0);
  first.keys.touch();
  expect([first.keys.handOver('PageDown'), first.keys.handOver('PageUp')]).toEqual([false, true]);
  const last = slides(TAKEOVER.steps.length - 1);
  last.keys.touch();
  expect([last.keys.handOver('PageDown'), last.keys.handOver('PageUp')]).toEqual([true, false]);
  expect(last.given).toEqual([{ slotscope: 'key', key: 'PageDown' }]);
});

test('keys return to the slide deck after three seconds without interaction', () => {
  const { keys, wait } = slides(3);
  keys.touch();
  wait(2_900);
  expect(keys.handOver('ArrowRight')).toBe(false);
  wait(200);
  expect(keys.handOver('ArrowRight')).toBe(true);
  expect(keys.handOver('k')).toBe(false);
});
