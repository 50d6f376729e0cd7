import { Aliases } from '../Aliases.ts';

export const LESSON_ALIASES = new Aliases({ bet: 'prediction', figure: 'metric' });
