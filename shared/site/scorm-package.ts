import * as v from 'valibot';
import { staticPage } from './static-page.ts';

/** The build writes this file beside the pages, so that a browser can pack them as well as the command line. */
export const PACKAGE_LIST = 'scorm-files.json';

export const PackageList = v.object({
  /** solo.html as it was built. A server or an export changes the copy that it serves. */
  page: v.string(),
  /** pane.html, whose frames show the live class's wall and phone. */
  pane: v.string(),
  /** Every file that these pages may load. */
  files: v.array(v.string()),
});
export type PackageList = v.InferOutput<typeof PackageList>;

export type PackagedHomework = {
  /** Of the lesson or course. */
  readonly id: string;
  readonly title: string;
  /** The fragment of its homework link, without the `#`. */
  readonly assignment: string;
};

const LAUNCH_PAGE = 'index.html';
const PANE_PAGE = 'pane.html';

/** The manifest and the pages, by name. With the list's files, they make a SCORM 1.2 package. */
export function scormTexts(list: PackageList, homework: PackagedHomework): [file: string, text: string][] {
  // Course sites add to the address of a launch page, so the assignment is in the page itself.
  const mark = (html: string): string =>
    staticPage(html).replace('<html ', () => `<html data-scorm="${escape(homework.assignment)}" `);
  return [
    ['imsmanifest.xml', manifest(homework, [LAUNCH_PAGE, PANE_PAGE, ...list.files])],
    [LAUNCH_PAGE, mark(list.page)],
    [PANE_PAGE, mark(list.pane)],
  ];
}

function manifest({ id, title }: PackagedHomework, files: readonly string[]): string {
  return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="quorum-call-${escape(id)}" version="1.0"
  xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
  xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="organization">
    <organization identifier="organization">
      <title>${escape(title)}</title>
      <item identifier="item" identifierref="homework">
        <title>${escape(title)}</title>
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="homework" type="webcontent" adlcp:scormtype="sco" href="${LAUNCH_PAGE}">
${files.map((file) => `      <file href="${escape(file)}" />`).join('\n')}
    </resource>
  </resources>
</manifest>
`;
}

/** XML has no way to write most control characters. */
function escape(text: string): string {
  return text
    .replace(/[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu, ' ')
    .replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}
