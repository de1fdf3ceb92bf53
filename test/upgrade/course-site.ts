import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { unzipSync } from 'fflate';
import type { BrowserContext } from 'playwright-core';
import { hostFolder, type FolderHost } from '../support/folder-host.ts';
import { HomeworkPage } from './homework-page.ts';

const COURSE_PAGE = `<!doctype html><script src="/scorm12.js"></script><body><script>
  const { record, launch } = JSON.parse(decodeURIComponent(location.hash.slice(1)));
  window.API = new Scorm12API({ logLevel: 5 });
  API.loadFromJSON(record, 'cmi');
  API.on('LMSCommit', () => (window.committed = JSON.stringify(API.cmi)));
  document.body.append(Object.assign(document.createElement('iframe'), { src: launch, width: 860, height: 600 }));
</script>`;

/** Hosts a course site with one SCORM package, which `writePackage` writes to the given file. */
export async function hostCourseSite(writePackage: (file: string) => void) {
  const host: FolderHost = await hostFolder({ cleanUrls: false });
  const inSite = (...segments: string[]) => path.join(host.folder, ...segments);
  copyFileSync('node_modules/scorm-again/dist/scorm12.js', inSite('scorm12.js'));
  writeFileSync(inSite('course.html'), COURSE_PAGE);
  writePackage(inSite('package.zip'));
  const files = unzipSync(readFileSync(inSite('package.zip')));
  for (const [file, content] of Object.entries(files)) {
    mkdirSync(path.dirname(inSite('package', file)), { recursive: true });
    writeFileSync(inSite('package', file), content);
  }
  const [, href] = /<resource [^>]*href="([^"]+)"/.exec(Buffer.from(files['imsmanifest.xml']).toString());

  /** Launches the package with a student's record. */
  async function launch(
    browser: BrowserContext,
    record: object,
    labels?: HomeworkPage['labels'],
  ): Promise<HomeworkPage> {
    const page = await browser.newPage();
    const fragment = encodeURIComponent(JSON.stringify({ record, launch: `/package/${href}` }));
    await page.goto(`${host.origin}/course.html#${fragment}`);
    return new HomeworkPage(page, page.frameLocator('iframe'), labels);
  }
  return { ...host, launch };
}

/** What the course site keeps until the student's next visit. */
export async function committedRecord({ page }: HomeworkPage) {
  const { suspend_data, core } = JSON.parse(await page.evaluate('window.committed'));
  const { student_id, lesson_status, score } = core;
  return { suspend_data, core: { student_id, lesson_status, score } };
}
