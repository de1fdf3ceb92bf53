<script lang="ts">
  import { outcomePhrase } from '#shared/describe/outcomes/outcome-text.ts';
  import { t as statusText } from '../status/messages.ts';
  import { t } from './messages.ts';
  import { HOLLOW, SIGN_PATHS, SIGN_TOKENS, type SignStyle } from './sign-styles.ts';
  import { inEnglish } from '#shared/text/catalogue.ts';

  /** The meaning of the diagram's colours and signs. */
  const ARROWS = [
    ['beat', '--line-strong'],
    ['vote', '--accent'],
    ['data', '--ink'],
    ['answer', '--ok'],
    ['client', '--info'],
  ] as const;
  const SIGNS = Object.keys(SIGN_PATHS) as SignStyle[];
  const BARS = ['ok', 'fail', 'info'] as const;
</script>

<ul aria-label={t('legend')}>
  {#each ARROWS as [style, token] (style)}
    <li>
      <svg viewBox="0 0 24 12" style:color={`var(${token})`} aria-hidden="true">
        <path class="open" d="M1 6H17" />
        <path d="M23 6L15 1.5V10.5Z" />
      </svg>
      {inEnglish(() => statusText(`styles.${style}`))}
    </li>
  {/each}
  <li>
    <svg viewBox="0 0 24 12" style:color="var(--fail)" aria-hidden="true">
      <path class="open" d="M1 6H18M14 2L22 10M22 2L14 10" />
    </svg>
    {t('lost')}
  </li>
  <li>
    <svg viewBox="0 0 24 12" style:color="var(--ink)" aria-hidden="true">
      <path class="open" stroke-dasharray="2.2 4" d="M1 6H23" />
    </svg>
    {t('waiting')}
  </li>
  {#each BARS as outcome (outcome)}
    <li><span class={['bar', outcome]}></span>{inEnglish(() => outcomePhrase(outcome))}</li>
  {/each}
  {#each SIGNS as style (style)}
    <li>
      <svg class="sign" viewBox="-7 -7 14 14" style:color={`var(${SIGN_TOKENS[style]})`} aria-hidden="true">
        <path class={{ open: HOLLOW.has(style) }} d={SIGN_PATHS[style]} />
      </svg>
      {t(`signs.${style}`)}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.9em;
    font-size: var(--text-xs);
  }
  li {
    display: flex;
    align-items: center;
    gap: 0.3em;
    white-space: nowrap;
  }
  svg {
    flex: none;
    width: 1.7em;
    height: 0.85em;
  }
  .sign {
    width: 0.95em;
  }
  path {
    fill: currentcolor;
  }
  .open {
    fill: none;
    stroke: currentcolor;
    stroke-width: 2.2;
  }
  .bar {
    width: 1.6em;
    height: 0.7em;
    border: 1.5px solid;
  }
  .ok {
    border-radius: 1em;
    color: var(--ok);
    background: var(--ok);
  }
  .fail {
    color: var(--fail);
    background: var(--fail-tint);
  }
  .info {
    border-radius: 2px;
    border-style: dashed;
    color: var(--info);
    background: var(--info-tint);
  }
</style>
