// Finds the programs that the integration tests need, and installs them on request.

import { spawnSync } from 'node:child_process';
import { accessSync, constants, statSync } from 'node:fs';
import path from 'node:path';

type Tool = {
  readonly title: string;
  /** The environment variable that names another path. */
  readonly variable: string;
  readonly commands: readonly string[];
  /** Paths below the folders where a platform installs applications. */
  readonly applications: Partial<Record<NodeJS.Platform, readonly string[]>>;
  readonly packages: { readonly apt: string; readonly brew?: string };
};

type Machine = Pick<NodeJS.Process, 'platform' | 'env'>;
type CommandLine = readonly [command: string, ...args: string[]];

export const BROWSER: Tool = {
  title: 'Chrome, Edge or Chromium',
  variable: 'CHROMIUM',
  // The headless shell comes first: it runs the same pages with two thirds of the work.
  commands: [
    'chromium-headless-shell',
    'chromium',
    'chromium-browser',
    'google-chrome',
    'google-chrome-stable',
    'microsoft-edge',
    'microsoft-edge-stable',
  ],
  applications: {
    darwin: ['Google Chrome', 'Microsoft Edge', 'Chromium'].map(
      (name) => `${name}.app/Contents/MacOS/${name}`,
    ),
    win32: [
      'Google/Chrome/Application/chrome.exe',
      'Microsoft/Edge/Application/msedge.exe',
      'Chromium/Application/chrome.exe',
    ],
  },
  packages: { apt: 'chromium-headless-shell', brew: 'google-chrome' },
};

export const REDIS: Tool = {
  title: 'redis-server 7.0 or newer',
  variable: 'REDIS_SERVER',
  commands: ['redis-server'],
  applications: {},
  packages: { apt: 'redis-server', brew: 'redis' },
};

export const HAPROXY: Tool = {
  title: 'HAProxy 2.6 or newer',
  variable: 'HAPROXY',
  commands: ['haproxy'],
  applications: { linux: ['haproxy'] },
  packages: { apt: 'haproxy', brew: 'haproxy' },
};

export const NGINX: Tool = {
  title: 'nginx 1.20 or newer',
  // nginx itself reads the variable NGINX, as a list of inherited sockets.
  variable: 'NGINX_BINARY',
  commands: ['nginx'],
  applications: { linux: ['nginx'] },
  packages: { apt: 'nginx', brew: 'nginx' },
};

export const WEBKIT_DRIVER: Tool = {
  title: 'WebKitGTK with its WebDriver (Linux only)',
  variable: 'WEBKIT_DRIVER',
  commands: ['WebKitWebDriver'],
  applications: {},
  packages: { apt: 'webkit2gtk-driver' },
};

/** WebKitGTK has no headless mode. */
export const XVFB: Tool = {
  title: 'Xvfb (Linux only)',
  variable: 'XVFB',
  commands: ['Xvfb'],
  applications: {},
  packages: { apt: 'xvfb' },
};

/** The path of a tool. If there is none, says what is missing and how to get it, and returns undefined. */
export function locate(tool: Tool, install: boolean): string | undefined {
  const named = process.env[tool.variable];
  if (named) {
    const file = isExecutable(named) ? path.resolve(named) : onPath([named], process);
    if (file === undefined) console.error(`${tool.variable}=${named}: there is no such program.`);
    return file;
  }
  let file = find(tool, process);
  if (file !== undefined) return file;

  const commands = installCommands(tool);
  if (install && commands.length > 0) {
    console.error(`Installing ${tool.title} …`);
    if (commands.every(run)) file = find(tool, process);
    if (file !== undefined) return file;
  }
  console.error(`Missing: ${tool.title}. Install it, or set ${tool.variable} to its path.`);
  if (commands.length > 0 && !install) {
    const shown = commands.map((command) => command.join(' ')).join(' && ');
    console.error(`  With "-- --install", this command runs: ${shown}`);
  }
  return undefined;
}

/** Looks for a tool on the PATH, and in the folders where the platform installs applications. */
export function find(tool: Tool, { platform, env }: Machine): string | undefined {
  const folders: Partial<Record<NodeJS.Platform, readonly (string | undefined)[]>> = {
    // Not on the PATH of ordinary users.
    linux: ['/usr/sbin'],
    darwin: ['/Applications', env.HOME && path.join(env.HOME, 'Applications')],
    win32: [env.PROGRAMFILES, env['PROGRAMFILES(X86)'], env.LOCALAPPDATA],
  };
  const applications = (tool.applications[platform] ?? []).flatMap((file) =>
    (folders[platform] ?? []).flatMap((folder) => (folder ? [path.join(folder, file)] : [])),
  );
  return onPath(tool.commands, { platform, env }) ?? applications.find(isExecutable);
}

function onPath(commands: readonly string[], { platform, env }: Machine): string | undefined {
  const folders = (env.PATH ?? '').split(path.delimiter).filter(Boolean);
  const suffix = platform === 'win32' ? '.exe' : '';
  return commands
    .flatMap((command) => folders.map((folder) => path.join(folder, command + suffix)))
    .find(isExecutable);
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return statSync(file).isFile();
  } catch {
    return false;
  }
}

/** The commands that install a tool with this machine's package manager; none if it has no known one. */
function installCommands({ packages }: Tool): CommandLine[] {
  if (onPath(['apt-get'], process) !== undefined) {
    const apt: CommandLine = process.getuid?.() === 0 ? ['apt-get'] : ['sudo', 'apt-get'];
    return [
      [...apt, 'update'],
      [...apt, 'install', '-y', '--no-install-recommends', packages.apt],
    ];
  }
  return process.platform === 'darwin' && packages.brew !== undefined && onPath(['brew'], process)
    ? [['brew', 'install', packages.brew]]
    : [];
}

function run([command, ...args]: CommandLine): boolean {
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  const { status, error } = spawnSync(command, args, { env, stdio: ['inherit', 2, 2] });
  if (error) console.error(error.message);
  return status === 0;
}
