/**
 * The scenarios whose point a lesson teaches, by that lesson's name. The start dialog does not list
 * them. Their names still open them, and a search for one finds both it and the lesson.
 */
export const TAUGHT_BY: Readonly<Record<string, readonly string[]>> = {
  takeover: ['masterDies'],
  patience: ['shortFreeze'],
  'how-many': ['noMajority'],
  newcomer: ['slowLink'],
  returner: ['cutAndBacklog'],
  'cut-off': ['minority', 'splitWriters'],
  log: ['powerAndFsync'],
  hurry: ['emptyRestart', 'watchdogWipe', 'restartsEmpty'],
  witness: ['masterGone'],
  quorum: ['quorum', 'sentinelsGone', 'twoSentinels'],
  slots: ['severalKeys'],
  ranks: ['ranks'],
  moving: ['crashMidway'],
  switch: ['switchOver'],
  rollout: ['rollingRestart', 'handOver'],
  'one-key': ['hotSlot'],
  gossip: ['drowned'],
  rack: ['rackLost'],
};
