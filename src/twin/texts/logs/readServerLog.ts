import type { InputText } from '../InputText.ts';
import { fact, type TextContent } from '../TextReading.ts';
import { causesInLog } from './causesInLog.ts';

export function readServerLog({ logEntries }: InputText): TextContent {
  const facts = causesInLog(logEntries);
  return { facts: facts.length > 0 ? facts : [fact('logNoCause')] };
}
