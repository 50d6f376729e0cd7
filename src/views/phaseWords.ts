import type { PhaseName } from '../charts/anatomy/phase.ts';

/** The string keys of the failover phase names, shared by all views. */
export const PHASE_WORDS = {
  detect: 'anatomy.phaseDetect',
  agree: 'anatomy.phaseAgree',
  delay: 'anatomy.phaseDelay',
  vote: 'anatomy.phaseVote',
  write: 'anatomy.phaseWrite',
  spread: 'anatomy.phaseSpread',
  elect: 'anatomy.phaseElect',
  choose: 'anatomy.phaseChoose',
  promote: 'anatomy.phasePromote',
  reconfigure: 'anatomy.phaseReconfigure',
  switch: 'anatomy.phaseSwitch',
} as const satisfies Record<PhaseName, string>;
