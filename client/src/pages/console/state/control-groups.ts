/** The groups of “All controls”, of which one is shown at a time. */
export const CONTROL_GROUPS = ['faults', 'time', 'people', 'analysis'] as const;
export type ControlGroup = (typeof CONTROL_GROUPS)[number];
