<script lang="ts">
  import { roleName } from '../../../text/names.ts';
  import { t } from '../messages.ts';
  import type { OwnNodeView } from './own-node-view.ts';
  import { roleSummary } from './role-summary.ts';
  import Icon from '../../../ui/Icon.svelte';
  import Term from '../glossary/Term.svelte';
  import { crown, ear, hand, pause, powerOff, users } from '../../../ui/icons.ts';

  /** The node's role as it sees itself, large, with a sentence on what that means just now. */
  let { nodeView, now }: { readonly nodeView: OwnNodeView; readonly now: number } = $props();
  const view = $derived(nodeView.view);
  /** A node that is down has no role: what its replica last was is over. */
  const role = $derived(nodeView.up ? view.role : 'down');
</script>

<section class="card" aria-labelledby="role-title">
  <p class="eyebrow" id="role-title">{t('yourNode')}</p>
  <div class="line">
    <p class="role">
      <span class="sign" aria-hidden="true">
        {#if role === 'down'}<Icon path={powerOff} size={26} />
        {:else if nodeView.paused}<Icon path={pause} size={26} />
        {:else if role === 'leader' || role === 'primary' || role === 'master'}<Icon path={crown} size={26} />
        {:else if role === 'follower'}<Icon path={ear} size={26} />
        {:else if role === 'candidate' || role === 'pre-candidate' || role === 'looking'}<Icon
            path={hand}
            size={26}
          />
        {:else}<Icon path={users} size={26} />{/if}
      </span>
      <span data-testid="role"><Term text={roleName(role)} of={role} /></span>
    </p>
    {#if view.term !== null && nodeView.up}
      <p class="term">
        <span class="eyebrow"><Term text={t('term')} /></span> <b class="tabular">{view.term}</b>
      </p>
    {/if}
  </div>
  <p class="standing tabular">{roleSummary(nodeView, now)}</p>
</section>

<style>
  .card {
    display: grid;
    gap: var(--space-2);
    border-color: var(--group-line, var(--line));
    background: linear-gradient(160deg, var(--group-tint, var(--surface)), var(--surface) 70%);
  }
  .line {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-3);
  }
  .role {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    font-size: var(--text-3xl);
    font-weight: 800;
    line-height: 1.05;
    letter-spacing: -0.03em;
  }
  .sign {
    display: grid;
    place-items: center;
    flex: none;
    width: 2.75rem;
    height: 2.75rem;
    border-radius: var(--radius-pill);
    background: var(--ink);
    color: var(--on-ink);
  }
  .term {
    display: grid;
    justify-items: end;
    line-height: 1.1;
  }
  .term b {
    font-size: var(--text-2xl);
    font-weight: 750;
  }
  .standing {
    font-size: var(--text-m);
    color: var(--ink-soft);
    /* Two lines always: the sentence changes while people read what is below. */
    min-height: 2.9em;
  }
  /* With a font twice as large there is room for the word alone. */
  @media (max-width: 16rem) {
    .sign {
      display: none;
    }
  }
  /* A small phone: the data below must be seen as well. */
  @media (max-width: 55.99rem) and (max-height: 42rem) {
    .card {
      gap: var(--space-1);
    }
    .card > .eyebrow {
      display: none;
    }
    .role {
      gap: var(--space-2);
      font-size: var(--text-l);
      letter-spacing: -0.015em;
    }
    .sign {
      width: 2rem;
      height: 2rem;
    }
    .sign :global(svg) {
      width: 20px;
      height: 20px;
    }
    .term {
      display: flex;
      align-items: baseline;
      gap: var(--space-1);
    }
    .term b {
      font-size: var(--text-l);
    }
    .standing {
      font-size: var(--text-s);
      line-height: 1.3;
      min-height: 2.6em;
    }
  }
</style>
