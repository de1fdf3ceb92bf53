import { meetingPlanLink } from '#client/src/features/lesson-picker/meeting-links.ts';
import { routePathIn, routeQueryIn } from '#client/src/ui/router.ts';
import { isStaticSite } from '#client/src/ui/site.ts';

/** In a plan's address, it opens the editor. */
export const EDIT_FLAG = 'edit';

export function editPlanLink(id: string): string {
  return `${meetingPlanLink(id)}?${EDIT_FLAG}`;
}

/** This page's address with or without a flag in its query. It keeps a class's code, and the plan of a link. */
export function addressWith(flag: string, isSet: boolean): string {
  const others = routeQueryIn(location)
    .slice(1)
    .split('&')
    .filter((parameter) => parameter !== '' && parameter !== flag);
  const parameters = isSet ? [flag, ...others] : others;
  const query = parameters.length === 0 ? '' : `?${parameters.join('&')}`;
  return isStaticSite
    ? location.pathname + location.hash.replace(/\?.*/, '') + query
    : routePathIn(location) + query + location.hash;
}
