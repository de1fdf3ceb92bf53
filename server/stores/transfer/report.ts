import { describeFinding, isDamage, type StorageFinding } from './class-check.ts';

export const USE_NEWER_VERSION = 'Run this command with that version.';

export type Failure = { readonly id: string; readonly reason: string };

/** What backup, restore and move have to say besides their counts. */
export type Report = {
  /** Classes that were not copied. */
  readonly failed: Failure[];
  /** Recordings, or classes for their people files, that were copied as they are but cannot be resumed. */
  readonly damaged: string[];
  /** Sentences about each damaged file, and about anything else that deserves a look. */
  readonly warnings: string[];
};

export function emptyReport(): Report {
  return { failed: [], damaged: [], warnings: [] };
}

/** `advice`: what to do about damage. */
export function addFindings(report: Report, findings: readonly StorageFinding[], advice: string): void {
  for (const finding of findings) {
    const remedy = finding.isNewer === true ? USE_NEWER_VERSION : advice;
    report.warnings.push(`${describeFinding(finding)}.${isDamage(finding) ? ` ${remedy}` : ''}`);
    if (isDamage(finding) && !report.damaged.includes(finding.id)) report.damaged.push(finding.id);
  }
}
