/**
 * The strings needed for the first paint: the page, top bar, topology, shards, headline and all tab
 * names.
 */
import { english as app } from '../../../text/i18n/app/english.ts';
import { english as live } from '../../../text/i18n/live/english.ts';
import { english as notices } from '../../../text/i18n/notices/english.ts';
import { english as cards } from '../../views/picture/cards/english.ts';
import { english as faults } from '../../views/picture/faults/english.ts';
import { english as shards } from '../../views/sidePanel/nodes/english.ts';
import { english as stage } from '../../../text/i18n/stage/english.ts';
import { english as headline } from '../../../text/sentences/headline/english.ts';
import { english as topbar } from '../../views/topbar/english.ts';
import { english as fault } from '../../../text/i18n/faultWords.ts';
import { PANELS } from '../panels/panels.ts';
import { english as you } from '../../views/picture/you/english.ts';

const tabs = Object.fromEntries(PANELS.map(({ name, tab }) => [name, { tab }]));

export const firstWords = {
  ...tabs,
  app,
  live,
  notices,
  fault,
  cards,
  faults,
  shards,
  stage,
  headline,
  topbar,
  you,
};
