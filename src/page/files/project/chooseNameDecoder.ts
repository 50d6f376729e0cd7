import { decodeUtf8, decodeUtf8Strictly } from '../../../model/base/utf8.ts';
import { endNotice } from '../../store/notices.ts';
import { encodingQuestionStore } from './encodingQuestion.ts';
import { createNameDecoder, type NameEncoding } from './nameEncodings.ts';

/** A few GBK names, such as that of `目录`, are also valid UTF-8. */
const ALSO_GBK = /^(?:[\xC2-\xDF][\xA1-\xBF])+$/;

/** Asks the user for the encoding of these binary strings, unless they are UTF-8. Returns null if the user cancels. */
export async function chooseNameDecoder(
  archive: string,
  paths: readonly string[],
  isFromWindows = false,
): Promise<((path: string) => string) | null> {
  const all = paths.join('/');
  const mayBeGbk = isFromWindows && ALSO_GBK.test(all.replaceAll(/[^\x80-\xFF]+/g, ''));
  if (decodeUtf8Strictly(all) !== null && !mayBeGbk) return decodeUtf8;
  const names = [...new Set(all.split('/'))].filter((name) => /[\x80-\xFF]/.test(name));
  const { promise, resolve: answer } = Promise.withResolvers<NameEncoding | null>();
  endNotice('action');
  encodingQuestionStore.getState()?.answer(null);
  encodingQuestionStore.setState({ archive, names, answer }, true);
  const encoding = await promise;
  encodingQuestionStore.setState((open) => (open?.answer === answer ? null : open), true);
  return encoding && createNameDecoder(encoding);
}
