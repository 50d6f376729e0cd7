/**
 * Lets the import parsers validate directives and commands by querying the engine in the worker.
 */
import type { ServerKnowledge } from '../twin/texts/ServerKnowledge.ts';
import { CONFIG_LINES_MAX } from '../protocol/limits.ts';
import { askHost } from '../store/link/link.ts';
import { notify } from '../store/notices.ts';

export const engineChecks: ServerKnowledge = {
  async checkDirectives(lines) {
    if (lines.length > CONFIG_LINES_MAX) {
      notify('confTooLong', 'bad', { given: lines.length, max: CONFIG_LINES_MAX });
      return [];
    }
    const answer = await askHost('config.read', lines);
    return answer.ok ? answer.value : [];
  },
  async commandNames() {
    const answer = await askHost('console.commands', null);
    return new Set(answer.ok ? answer.value.map(({ name }) => name.toLowerCase()) : []);
  },
};
