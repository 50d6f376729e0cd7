/** The strings of embedded figures. */
import type { LocalizedText } from '../../../model/protocol/LocalizedText.ts';

export const EMBED_WORDS = {
  pageTitle: { en: 'Figure', zh: '交互图' },
  description: {
    en: 'A Slotscope figure that simulates Redis in your browser.',
    zh: '一张 Slotscope 交互图，它在你的浏览器中模拟 Redis 的运行。',
  },
  loading: { en: 'Loading the simulation…', zh: '正在加载模拟…' },
  needsScript: { en: 'This figure needs JavaScript.', zh: '这张交互图需要 JavaScript。' },
  credit: {
    en: 'Simulated by Slotscope. Text by the figure’s author.',
    zh: '由 Slotscope 模拟，文字由本图作者提供。',
  },
  damaged: {
    en: 'The address of this figure is incomplete or damaged.',
    zh: '这张交互图的地址不完整或已损坏。',
  },
  tooLarge: {
    en: 'The address of this figure holds too much data.',
    zh: '这张交互图的地址包含的数据太多。',
  },
  tooNew: {
    en: 'This figure needs a newer version of Slotscope than this site has.',
    zh: '这张交互图需要比本站更新的 Slotscope 版本。',
  },
  failed: {
    en: 'The simulation of this figure stopped before its last step.',
    zh: '这张交互图的模拟在最后一步之前停止了。',
  },
  doesNotFit: {
    en: 'This figure has too many nodes or parts to fit a phone’s screen.',
    zh: '这张交互图的节点或组成部分太多，手机屏幕放不下。',
  },
  lag: { en: 'Replication lag (time)', zh: '复制延迟（时间）' },
  ago: { en: '{time} ago', zh: '{time} 前' },
  now: { en: 'now', zh: '现在' },
  embed: { en: 'Embed this figure', zh: '嵌入这张图' },
  code: { en: 'Embed code', zh: '嵌入代码' },
  paste: {
    en: 'Paste this code into an article. The script is optional, and adjusts the height.',
    zh: '把这段代码粘贴到文章中。其中的脚本用于调整高度，可以省略。',
  },
} as const satisfies Readonly<Record<string, LocalizedText>>;
