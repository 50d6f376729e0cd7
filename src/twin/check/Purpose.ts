/** What a deployment is for, from the strictest purpose to the most lenient. */
export const PURPOSES = ['durable', 'cache', 'development'] as const;
export type Purpose = (typeof PURPOSES)[number];
