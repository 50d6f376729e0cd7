/** The strings of the guide's and the manual's pages. */
import type { LocalizedText } from '../../model/protocol/LocalizedText.ts';

export type SiteLanguage = keyof LocalizedText;

export const LANGUAGE_TAGS = { en: 'en', zh: 'zh-CN' } as const;

export const WORDS = {
  playground: { en: 'Playground', zh: '实验场' },
  guide: { en: 'Guide', zh: '指南' },
  manual: { en: 'Manual', zh: '手册' },
  site: { en: 'Site', zh: '站点' },
  contents: { en: 'Contents', zh: '目录' },
  skip: { en: 'Skip to the text', zh: '跳到正文' },
  languageName: { en: 'English', zh: '中文' },
  next: { en: 'Next:', zh: '下一篇：' },
  settings: { en: 'Settings', zh: '配置项' },
  learn: { en: 'Learn', zh: '学习' },
  scenarios: { en: 'Scenarios', zh: '场景' },
  search: {
    en: 'Search the guide, lessons, scenarios and the manual',
    zh: '搜索指南、课程、场景和手册',
  },
  searchHint: { en: 'Search, or ask a question', zh: '搜索，或输入问题' },
  noResults: { en: 'Nothing was found. Try other words.', zh: '没有结果。请换一种说法。' },
  searchFailed: { en: 'The search index could not be loaded.', zh: '无法加载搜索索引。' },
  pause: { en: 'Pause', zh: '暂停' },
  play: { en: 'Play', zh: '播放' },
  nextStep: { en: 'Next step', zh: '下一步' },
  replay: { en: 'Play again', zh: '重新播放' },
  step: { en: 'Step', zh: '步骤' },
  questions: { en: 'Questions', zh: '问答' },
  related: { en: 'Related questions', zh: '相关问题' },
  allQuestions: { en: 'All questions', zh: '全部问题' },
  open: { en: 'Open in the playground', zh: '在实验场中打开' },
  figureFailed: {
    en: 'The simulation could not run in this browser, so this is a still picture.',
    zh: '模拟无法在此浏览器中运行，因此这里显示的是静态图。',
  },
} as const satisfies Readonly<Record<string, LocalizedText>>;

export function pageLanguage(): SiteLanguage {
  return document.documentElement.lang === LANGUAGE_TAGS.zh ? 'zh' : 'en';
}
