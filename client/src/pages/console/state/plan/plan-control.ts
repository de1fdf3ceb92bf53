/** The control whose status says why a lesson did not start, or a plan was not stored. */
export const PLAN_CONTROL = 'plan';
