import type { Locator, Page } from 'playwright-core';

export const editorOf = (page: Page): Locator => page.getByRole('textbox', { name: 'Your program' });
export const resultOf = (page: Page): Locator => page.getByRole('region', { name: 'Result' });

/** Pastes a program over the editor's text. */
export async function paste(page: Page, source: string): Promise<void> {
  await editorOf(page).click();
  await page.keyboard.press('ControlOrMeta+a');
  // As text: benchmarks compile this file without DOM types.
  await page.evaluate(`{
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', ${JSON.stringify(source)});
    document.activeElement.shadowRoot.activeElement.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
  }`);
}

/** Presses Test, and returns the verdict and its sentence: `Crashed: On line 2, …`. */
export async function pressTest(page: Page): Promise<string> {
  const button = page.getByRole('button', { name: 'Test', exact: true });
  await button.click();
  // It is called Cancel from the click until the result.
  await button.waitFor();
  return (await resultOf(page).locator('header > *').allTextContents()).join(': ');
}

export async function testProgram(page: Page, source: string): Promise<string> {
  await paste(page, source);
  return pressTest(page);
}
