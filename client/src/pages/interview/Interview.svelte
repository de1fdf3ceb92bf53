<script lang="ts">
  import { formatRoomCode, parseRoomCode } from '#shared/classroom/room-code.ts';
  import type { PastQuestion } from '#shared/wire/past-question.ts';
  import { happenedIn, decidingRequestText } from '#client/src/text/questions.ts';
  import { HttpError } from '#client/src/net/http.ts';
  import { fetchQuestions } from '#client/src/net/questions.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Page from '#client/src/ui/Page.svelte';
  import { isStaticSite } from '#client/src/ui/site.ts';
  import { CATALOGUE, LISTED } from '#client/src/features/lesson-picker/catalogue.ts';
  import { soloLink } from '#client/src/features/lesson-picker/links.ts';
  import { teach } from '#client/src/features/lesson-picker/teach.ts';
  import { sectionsOf } from '#client/src/features/lesson-picker/sections.ts';
  import { t as pickerText } from '#client/src/features/lesson-picker/messages.ts';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import { t } from './messages.ts';

  /** `/interview` and `/interview/CODE`: a question for each lesson, with what the run of a class says to it. */
  let { code }: { readonly code: string | null } = $props();

  const room = $derived(code === null ? null : parseRoomCode(code));
  let failure = $state<string | null>(null);

  /** What came true in a class, by lesson. A class that nobody knows any more has tried nothing. */
  async function found(at: string | null): Promise<ReadonlyMap<string, PastQuestion>> {
    const questions = at === null ? [] : await fetchQuestions(at).catch(() => []);
    // Reversed, so that a lesson's prediction wins over its closing question, which no run decides.
    return new Map(
      [...questions]
        .reverse()
        .flatMap((question) =>
          question.lesson === null || happenedIn(question) === null ? [] : [[question.lesson, question]],
        ),
    );
  }

  async function play(id: string, title: string): Promise<void> {
    failure = null;
    try {
      await teach(id, title);
    } catch (error) {
      failure =
        error instanceof HttpError && error.message !== '' ? error.message : pickerText('unreachable');
    }
  }
</script>

<Page title={t('interview')}>
  <h1>{t('interview')}</h1>
  <p>
    {t('interviewLead')}
    <Sentence text={room === null ? '' : t('interviewClass', { code: formatRoomCode(room) })} />
  </p>
  {#if failure !== null}<p class="text-fail text-strong" role="alert">{failure}</p>{/if}
  <h2>{t('opening.title')}</h2>
  <details>
    <summary>{t('opening.question')}</summary>
    <p><b>{t('answer')}:</b> {t('opening.answer')}</p>
  </details>
  {#await found(room) then tried}
    {const lessons = $derived(CATALOGUE.filter((lesson) => LISTED.includes(lesson) || tried.has(lesson.id)))}
    {#each sectionsOf(lessons) as section (section.title)}
      <h2>{section.title}</h2>
      {#each section.lessons as { id, file } (id)}
        {const { title, interview, answer } = $derived(file.words)}
        {const question = $derived(tried.get(id))}
        <details open={question !== undefined}>
          <summary>{interview}</summary>
          <p><b>{t('answer')}:</b> {answer}</p>
          {#if question !== undefined}
            <div class="evidence tint-ok break-anywhere">
              <p><b>{t('evidence')}</b></p>
              <p class="text-s text-soft">{question.text}</p>
              <p>{happenedIn(question)}</p>
              {#if question.by !== null}
                <p class="text-s text-soft">
                  {decidingRequestText(question.by)}
                </p>
              {/if}
              {#if question.why !== null}<p class="typed-lines">{question.why}</p>{/if}
            </div>
          {:else}
            <p class="text-s text-soft">{room === null ? '' : t('notTried')} {title}</p>
            {#if isStaticSite}
              <Button size="s" href={soloLink(id)}>
                {pickerText('tryAlone')}
              </Button>
            {:else}
              <Button size="s" onclick={() => void play(id, title)}>
                {pickerText('teach')}
              </Button>
            {/if}
          {/if}
        </details>
      {/each}
    {/each}
  {/await}
</Page>

<style>
  h1 {
    font-size: var(--text-2xl);
  }
  h2 {
    margin: var(--space-5) 0 var(--space-2);
    font-size: var(--text-l);
  }
  details {
    border-bottom: 1px solid var(--line);
  }
  details[open] {
    padding-bottom: var(--space-3);
  }
  details p {
    margin-top: var(--space-1);
  }
  summary {
    padding: var(--space-3) 0;
    font-weight: 650;
  }
  .evidence {
    margin: var(--space-2) 0;
    padding: var(--space-2) var(--space-3);
    border-left: 4px solid var(--ok);
  }
</style>
