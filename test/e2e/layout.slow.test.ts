/** Checks the layout of every state in both languages. */
import { testLayouts } from './layout/testLayouts.ts';

testLayouts('all');
