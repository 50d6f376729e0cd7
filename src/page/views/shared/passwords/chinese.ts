import type { Translated } from '../../../../text/i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  title: '密码',
  checking: '正在检查用占位符替换密码后，模拟过程是否相同…',
  replaced: '密码已替换为占位符。',
  include: '包含真实密码',
  wouldChange: '某个密码还有其他用途，例如出现在键或脚本中，因此用占位符替换密码可能改变结果。',
  usePlaceholders: '仍然使用占位符',
};
