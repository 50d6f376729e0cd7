/**
 * Updates the form when the imported configuration or command output changes, keeping what the user
 * has typed in the meantime.
 */
import type { Gathered } from '../../../twin/texts/gather.ts';
import { planOf, type Plan } from '../../../twin/plan/planOf.ts';
import { defaultsOn } from './configRows.ts';
import { formOnServer, numbersOf, type SetupForm } from './setupForm.ts';

export function withTexts(form: SetupForm, now: Gathered, before: Gathered): SetupForm {
  const plan = planOf(now, form.server);
  if (plan === null) return { ...form, layout: null };
  const previous = planOf(before, form.server);
  const isChanged = (part: (one: Plan) => unknown): boolean =>
    previous === null || JSON.stringify(part(plan)) !== JSON.stringify(part(previous));
  let next = now.origin === before.origin ? form : formOnServer(form, plan.server);
  // Directives that the texts omit return to the server's defaults.
  if (isChanged(({ config }) => config))
    next = { ...next, config: { ...defaultsOn(next.server), ...plan.config } };
  // Settings that were typed into the form, or whose nodes were removed, apply to the chosen mode.
  const isTyped = now.parts.every(({ source }) => source === 'settings');
  if (plan.isModeOpen && isTyped) return { ...next, layout: null };
  const { layout, topology } = plan;
  if (form.layout !== null && !isChanged((one) => [one.topology, one.layout.mode]))
    return { ...next, layout };
  const numbers = { ...next.numbers, ...numbersOf(topology, layout.mode) };
  return { ...next, layout, mode: layout.mode, numbers, hasShards: false, startsUnjoined: false };
}
