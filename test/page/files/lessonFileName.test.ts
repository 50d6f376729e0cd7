import { expect, test } from 'vitest';
import { lessonFileName } from '../../../src/page/files/lessonFileName.ts';
import { settingsStore } from '../../../src/page/store/settings.ts';

test.each([
  ['en', 'Why isn’t A/1 promoted?', 'why-isnt-a-1-promoted'],
  ['en', '../../.profile', 'profile'],
  ['en', '?!', 'my-new-master'],
  ['en', '𠮷'.repeat(200), '𠮷'.repeat(56)],
  ['zh-CN', 'Split brain', '第-3-周-脑裂'],
] as const)('in %s, the files of "%s" are named %s', (language, en, name) => {
  settingsStore.setState({ language });

  expect(lessonFileName({ name: 'my-new-master', title: { en, zh: '第 3 周：脑裂' } })).toBe(name);
});
