// The API of a released engine, written by `npm run release`.
export interface Engine {
    readonly number: number;
    readonly systems: readonly System[];
    readonly workloads: readonly Workload[];
    plan(header: Header): Plan;
    fold(header: Header, state?: State | null): Simulation;
    digest(state: State): string;
    readonly digestInPieces?: (state: State) => Generator<void, string>;
    replace(old: Simulation, header: Header): Replaced;
    mirror(choice: Choice, seat: PackedSeat): Mirror;
}
export interface System {
    readonly id: string;
    readonly family: Family;
    readonly title: string;
    readonly summary: string;
    readonly label: string;
    readonly pacelc: string;
    readonly knobs: readonly Knob[];
    readonly decisions?: readonly {
        readonly kind: DecisionKind;
        readonly text: string;
    }[];
    readonly kinds: readonly OperationKind[];
    readonly options: readonly OperationOption[];
    readonly errors: readonly ErrorEntry[];
    readonly claims?: ClaimRules;
    readonly hasLeader: boolean;
    readonly isExternal?: true;
    readonly canMerge?: true;
    refuseKnobs(knobs: Knobs, nodes: number): string | null;
    judge(members: readonly SideMember[], nodes: readonly NodeId[], knobs: Knobs): SideStatus;
    judgeKey?(key: string, members: readonly SideMember[], nodes: readonly NodeId[], knobs: Knobs): KeyService;
    placement?(key: string, nodes: readonly NodeId[], knobs: Knobs): readonly NodeId[] | null;
    voters?(nodes: readonly NodeId[], knobs: Knobs): readonly NodeId[];
    sites?(nodes: readonly NodeId[], knobs: Knobs): readonly (readonly NodeId[])[];
    systemFor?(key: string): System;
}
export type Family = 'majority' | 'any' | 'owner' | 'textbook';
export type Knob = {
    readonly name: string;
    readonly text: string;
    readonly source: string;
    readonly forScripts?: true;
} & ({
    readonly kind: 'integer';
    readonly default: number;
    readonly min: number;
    readonly max: number;
    readonly unit: string;
} | {
    readonly kind: 'boolean';
    readonly default: boolean;
} | {
    readonly kind: 'choice';
    readonly default: string;
    readonly choices: readonly string[];
});
export type DecisionKind = keyof Decisions;
export type Decisions = {
    serve: {
        option: 'sell' | 'refuse' | 'wait';
        facts: Votes & {
            readonly seat: string;
            readonly customer: Value;
            readonly soldTo: StoredValue;
            readonly waits: number;
            readonly policy?: SaleRule;
        };
    };
    merge: {
        option: 'mine' | 'theirs';
        facts: {
            readonly seat: string;
            readonly mine: SaleFacts;
            readonly theirs: SaleFacts;
            readonly retry?: {
                readonly attempt: number;
                readonly mine: readonly NodeId[];
                readonly theirs: readonly NodeId[];
            };
        };
    };
    prepare: {
        option: 'yes' | 'no';
        facts: BranchFacts;
    };
    outcome: {
        option: 'commit' | 'abort';
        facts: Votes & {
            readonly transaction: string;
        };
    };
    doubt: {
        option: 'wait' | 'commit' | 'abort';
        facts: BranchFacts & {
            readonly blocked: number;
        };
    };
    vote: {
        option: 'grant' | 'deny';
        facts: {
            readonly candidate: NodeId;
            readonly term: number;
            readonly votedFor: NodeId | null;
            readonly leader: NodeId | null;
            readonly mine: LogFacts;
            readonly theirs: LogFacts;
        };
    };
    claim: {
        option: 'lead' | 'decline';
        facts: Votes & {
            readonly term: number;
        };
    };
};
export type Votes = {
    readonly yes: readonly NodeId[];
    readonly no: readonly NodeId[];
    readonly silent: readonly NodeId[];
};
export type NodeId = string;
export type Value = null | string | number | false | true;
export type StoredValue = Value | readonly Value[];
export type SaleRule = 'majority' | 'unopposed' | 'unanimous';
export type SaleFacts = {
    readonly customer: StoredValue;
    readonly at: number;
    readonly by: NodeId;
};
export type BranchFacts = {
    readonly transaction: string;
    readonly coordinator: NodeId;
    readonly accounts: readonly AccountFacts[];
};
export type AccountFacts = {
    readonly key: string;
    readonly balance: number;
    readonly by: number;
};
export type LogFacts = {
    readonly index: number;
    readonly term: number;
};
export type OperationKind = "read" | "write" | "delete" | "add" | "remove" | "cas" | "increment" | "append" | "merge" | "sync" | "create" | "watch" | "lock" | "unlock" | "transfer" | "post" | "like" | "reserve" | "checkout" | "send" | "join" | "leave" | "lead" | "reshard";
export type OperationOption = {
    readonly name: string;
    readonly kinds: readonly OperationKind[];
    readonly text: string;
} & OptionDomain;
export type OptionDomain = {
    readonly kind: 'choice';
    readonly choices: readonly (string | number | boolean)[];
    readonly default: string | number | boolean | null;
} | {
    readonly kind: 'integer';
    readonly min: number;
    readonly max: number;
    readonly unit: string;
    readonly default: number | null;
} | {
    readonly kind: 'value';
    readonly default: null;
} | {
    readonly kind: 'record';
    readonly fields: readonly ({
        readonly name: string;
    } & OptionDomain)[];
    readonly default: null;
};
export type ErrorEntry = {
    readonly error: string;
    readonly when: string;
    readonly class: 'fail' | 'info';
};
export type ClaimRules = {
    readonly options?: Options;
    readonly conditionErrors?: readonly string[];
    readonly retryErrors?: readonly string[];
};
export type Options = { [name: string]: null | string | number | false | true | { [name: string]: null | string | number | false | true } };
export type Knobs = Table<number | boolean | string>;
export type Table<T> = {
    [name: string]: T;
};
export type SideMember = {
    readonly node: NodeId;
    readonly view: ReplicaView;
};
export type ReplicaView = {
    readonly role: string;
    readonly roleName?: string;
    readonly isRefusing?: boolean;
    readonly term: number | null;
    readonly leader: NodeId | null;
    readonly data: Readonly<Table<DataView>>;
    readonly facts: readonly (readonly [
        label: string,
        text: string
    ])[];
    readonly members?: MembersView;
    readonly log?: readonly LogView[];
    readonly hints?: readonly HintView[];
    readonly prepared?: readonly PreparedView[];
    readonly transaction?: TransactionView;
    readonly leases?: Table<LeaseView>;
    readonly highestToken?: number;
    readonly hub?: HubView;
    readonly attached?: number;
    readonly unconfirmed?: number;
    readonly parts?: Table<ReplicaView>;
};
export type DataView = {
    readonly values: readonly (Value | readonly Value[])[];
    readonly version: string;
    readonly versions?: readonly VersionView[];
    readonly timestamp?: number;
    readonly revision?: number;
    readonly via?: NodeId;
    readonly isUncommitted?: boolean;
    readonly isLocked?: boolean;
};
export type VersionView = {
    readonly id: string;
    readonly author?: NodeId;
};
export type MembersView = {
    readonly version: number;
    readonly voters: readonly NodeId[];
};
export type LogView = {
    readonly key: string;
    readonly value: Value | readonly Value[];
    readonly state: 'committed' | 'uncommitted' | 'rolled-back';
    readonly index?: number;
};
export type HintView = {
    readonly key: string;
    readonly owner: NodeId;
    readonly values: DataView['values'];
};
export type PreparedView = Pick<LogView, 'key' | 'value'>;
export type TransactionView = {
    readonly votes?: {
        readonly have: number;
        readonly of: number;
    };
    readonly isCommitting?: boolean;
    readonly doubt?: 'wait' | 'commit' | 'abort';
};
export type LeaseView = {
    readonly holder: string;
    readonly token: number;
    readonly until: number;
};
export type HubView = {
    readonly node: NodeId;
    readonly isAnswering: boolean;
};
export type SideStatus = {
    readonly state: 'quorum' | 'electing' | 'no-quorum' | 'serving' | 'partly' | 'down';
    readonly leader: NodeId | null;
    readonly text: string;
};
export type KeyService = 'read-write' | 'read' | 'write' | 'none';
export interface Workload {
    readonly id: string;
    readonly title: string;
    readonly summary: string;
    readonly invariant: string;
    readonly anomaly: string;
    readonly offers: readonly Offer[];
    readonly freeKeys: boolean;
}
export type Offer = {
    readonly kind: OperationKind;
    readonly keys: readonly string[];
    readonly values: readonly Value[];
    readonly share: number;
};
export type Header = { "format": "quorum-call"; "version": number; "engine": number; "id": string; "opened": null | string; "setup"?: undefined | string; "system": string; "knobs": { [name: string]: string | number | false | true }; "stores"?: undefined | { [name: string]: { "system": string; "knobs": { [name: string]: string | number | false | true } } }; "workload": string; "seed": number; "nodes": (string)[]; "spares"?: undefined | (string)[]; "groups": { [name: string]: (string)[] }; "network": { "delay": number; "jitter": number } };
export type Plan = {
    readonly system: System;
    readonly workload: Workload;
    readonly knobs: Knobs;
    describe(body: MessageBody): string;
};
export type MessageBody = {
    readonly kind: 'message';
    readonly message: object;
} | {
    readonly kind: 'request';
    readonly id: number;
    readonly request: object;
} | {
    readonly kind: 'reply';
    readonly id: number;
    readonly reply: object;
} | {
    readonly kind: 'disconnected';
    readonly only?: StoppedPart;
} | {
    readonly kind: 'closed';
    readonly lane: number;
};
export type StoppedPart = "server";
export type State = {
    readonly seq: number;
};
export interface Simulation {
    readonly header: Header;
    readonly plan: Plan;
    readonly world: World;
    readonly seq: number;
    readonly now: number;
    readonly class: ClassState;
    readonly writeSnapshots?: readonly WriteSnapshot[];
    readonly state: State;
    save(): State;
    advance(until: number): void;
    refuse(command: Command): string | null;
    apply(entry: Entry): void;
    digest(): string;
}
export interface World {
    readonly nodes: readonly NodeId[];
    readonly now: number;
    readonly groups: Readonly<Table<readonly NodeId[]>>;
    readonly faults: readonly Fault[];
    readonly wholeSince: number | null;
    readonly operations: readonly OperationRecord[];
    readonly leaders: readonly Leadership[];
    readonly moves?: readonly AppliedDecision[];
    decision?(id: NodeId): OpenDecision | null;
    decisions?(id: NodeId): readonly OpenDecision[];
    readonly leader: NodeId | null;
    readonly counts: Counts;
    set observe(observer: Observer<[
        event: TimelineEvent
    ]> | null);
    set onInput(listener: Observer<[
        node: NodeId,
        input: SeatInput
    ]> | null);
    onPipe?: Observer<[
        node: NodeId,
        line: string | null
    ]> | null;
    readonly nextAt?: number | undefined;
    node(id: NodeId): NodeFacts;
    asked(id: NodeId): number;
    view(id: NodeId, onlyKey?: string): ReplicaView;
    diskView(id: NodeId, onlyKey?: string): ReplicaView;
    isCut(from: NodeId, to: NodeId, traffic?: Traffic): boolean;
    quality(from: NodeId, to: NodeId): Quality;
    flights(): readonly InFlightMessage[];
    waiting?(): readonly QueuedMessages[];
    digest(): string;
    nodeDigest(id: NodeId): string;
    seat(id: NodeId, heard: Table<number>): PackedSeat;
}
export type Fault = Cut | {
    readonly id: number;
    readonly kind: 'link';
    readonly links: Links;
    readonly quality: Partial<Quality>;
};
export type Cut = {
    readonly id: number;
    readonly healed: readonly Links[];
    readonly traffic?: Traffic;
    readonly flap?: Flap & {
        readonly since: number;
    };
} & ({
    readonly kind: 'cut';
    readonly links: Links;
} | {
    readonly kind: 'isolate';
    readonly node: NodeId;
} | {
    readonly kind: 'shape';
    readonly shape: ShapeName;
    readonly sides: number;
    readonly nodes: readonly NodeId[];
} | {
    readonly kind: 'sever';
    readonly pairs: readonly (readonly [
        from: NodeId,
        to: NodeId
    ])[];
});
export type Links = {
    readonly from: Side;
    readonly to: Side;
    readonly oneWay: boolean;
};
export type Side = { "group": string } | { "nodes": (string)[] };
export type Traffic = "clients" | "replicas";
export type Flap = { "down": number; "up": number };
export type ShapeName = "halves" | "minority" | "sides" | "bridge" | "star" | "ring";
export type Quality = {
    readonly delay: number;
    readonly jitter: number;
    readonly loss: number;
    readonly duplication: number;
};
export type OperationRecord = {
    readonly id: string;
    readonly node: NodeId;
    readonly kind: OperationKind;
    readonly key: string;
    readonly value: Value;
    readonly expected?: Value;
    readonly to?: string;
    readonly items?: ItemChoice;
    readonly options: Options | null;
    readonly invoked: number;
    returned: number | null;
    class: 'ok' | 'fail' | 'info';
    error: string | null;
    result: Result | null;
};
export type ItemChoice = { "keep": (null | string | number | false | true)[]; "drop": (null | string | number | false | true)[] };
export type Result = {
    readonly value?: StoredValue;
    readonly values?: readonly StoredValue[];
    readonly conflicts?: readonly string[];
    readonly version?: string;
    readonly timestamp?: number;
    readonly revision?: number;
    readonly applied?: boolean;
    readonly status?: number;
    readonly token?: number;
    readonly replicas?: number;
};
export type Leadership = {
    readonly at: number;
    readonly node: NodeId;
    readonly term: number | null;
};
export type AppliedDecision = Decision & {
    readonly id: string;
    readonly node: NodeId;
    readonly opened: number;
    readonly at: number;
    readonly option: string;
    readonly by: 'hand' | 'rule';
};
export type Decision = {
    readonly kind: string;
    readonly about: string;
    readonly options: readonly string[];
    readonly rule: string;
    readonly facts: {
        readonly [name: string]: Json;
    };
};
export type Json = null | boolean | number | string | readonly Json[] | {
    readonly [key: string]: Json;
};
export type OpenDecision = Decision & {
    readonly id: string;
    readonly due: number;
    readonly chosen: string | null;
};
export type Counts = {
    readonly events: number;
    readonly sent: number;
    readonly delivered: number;
    readonly lost: Readonly<Partial<Record<LossCause, number>>>;
};
export type LossCause = 'cut' | 'loss' | 'down' | 'overflow' | 'closed' | 'expired';
export type Observer<Args extends readonly unknown[]> = {
    tell(...args: Args): void;
}['tell'];
export type TimelineEvent = {
    readonly kind: 'command';
    readonly at: number;
    readonly command: ClusterCommand;
} | {
    readonly kind: 'sent';
    readonly at: number;
    readonly flight: InFlightMessage;
} | {
    readonly kind: 'delivered';
    readonly at: number;
    readonly flight: InFlightMessage;
} | {
    readonly kind: 'lost';
    readonly at: number;
    readonly flight: InFlightMessage;
    readonly cause: LossCause;
} | {
    readonly kind: 'waits';
    readonly at: number;
    readonly flight: InFlightMessage;
} | {
    readonly kind: 'resent';
    readonly at: number;
    readonly flight: InFlightMessage;
} | {
    readonly kind: 'mark';
    readonly at: number;
    readonly node: NodeId;
    readonly mark: Mark;
} | {
    readonly kind: 'invoked';
    readonly at: number;
    readonly node: NodeId;
    readonly operation: Operation;
} | {
    readonly kind: 'finished';
    readonly at: number;
    readonly node: NodeId;
    readonly id: string;
    readonly outcome: Outcome;
};
export type ClusterCommand = { "kind": "operate"; "node": string; "operation": { "kind": "read" | "write" | "delete" | "add" | "remove" | "cas" | "increment" | "append" | "merge" | "sync" | "create" | "watch" | "lock" | "unlock" | "transfer" | "post" | "like" | "reserve" | "checkout" | "send" | "join" | "leave" | "lead" | "reshard"; "key": string; "value"?: undefined | null | string | number | false | true; "expected"?: undefined | null | string | number | false | true; "to"?: undefined | string; "items"?: undefined | { "keep": (null | string | number | false | true)[]; "drop": (null | string | number | false | true)[] }; "options"?: undefined | { [name: string]: null | string | number | false | true | { [name: string]: null | string | number | false | true } } } } | { "kind": "decide"; "node": string; "decision": string; "option": string } | { "kind": "cut"; "from": { "group": string } | { "nodes": (string)[] }; "to": { "group": string } | { "nodes": (string)[] }; "oneWay": false | true; "traffic"?: undefined | "clients" | "replicas"; "flap"?: undefined | { "down": number; "up": number } } | { "kind": "shape"; "shape": "halves" | "minority" | "sides" | "bridge" | "star" | "ring"; "sides"?: undefined | number; "nodes"?: undefined | (string)[]; "flap"?: undefined | { "down": number; "up": number } } | { "kind": "sever"; "pairs": ([string, string])[]; "flap"?: undefined | { "down": number; "up": number } } | { "kind": "heal"; "between": null | { "from": { "group": string } | { "nodes": (string)[] }; "to": { "group": string } | { "nodes": (string)[] }; "oneWay": false | true } } | { "kind": "undo"; "fault": number } | { "kind": "isolate"; "node": string } | { "kind": "link"; "from": { "group": string } | { "nodes": (string)[] }; "to": { "group": string } | { "nodes": (string)[] }; "oneWay": false | true; "delay"?: undefined | number; "jitter"?: undefined | number; "loss"?: undefined | number; "duplication"?: undefined | number } | { "kind": "crash"; "node": string; "disk": "kept" | "lost"; "only"?: undefined | "server" } | { "kind": "restart"; "node": string } | { "kind": "pause"; "node": string; "only"?: undefined | "server" } | { "kind": "resume"; "node": string } | { "kind": "skew"; "node": string; "offset": number; "drift"?: undefined | number } | { "kind": "jump"; "node": string; "by": number } | { "kind": "timeout"; "node": string } | { "kind": "group"; "name": string; "nodes": (string)[] } | { "kind": "move"; "node": string; "group": string };
export type InFlightMessage = {
    readonly from: NodeId;
    readonly to: NodeId;
    readonly number: number;
    readonly sentAt: number;
    readonly at: number;
    readonly body: MessageBody;
    readonly waits?: true;
};
export type Mark = {
    readonly name: MarkName;
    readonly term: number | null;
    readonly text: string;
    readonly move?: AppliedDecision;
};
export type MarkName = 'leader' | 'role' | 'members' | 'halt' | 'commit' | 'truncate' | 'rollback' | 'conflict' | 'merge' | 'hint' | 'handoff' | 'repair' | 'suspect' | 'trust' | 'failover' | 'lease' | 'expire' | 'prepare' | 'abort' | 'decision' | 'note';
export type Operation = OperationRequest & {
    readonly id: string;
};
export type OperationRequest = { "kind": "read" | "write" | "delete" | "add" | "remove" | "cas" | "increment" | "append" | "merge" | "sync" | "create" | "watch" | "lock" | "unlock" | "transfer" | "post" | "like" | "reserve" | "checkout" | "send" | "join" | "leave" | "lead" | "reshard"; "key": string; "value"?: undefined | null | string | number | false | true; "expected"?: undefined | null | string | number | false | true; "to"?: undefined | string; "items"?: undefined | { "keep": (null | string | number | false | true)[]; "drop": (null | string | number | false | true)[] }; "options"?: undefined | { [name: string]: null | string | number | false | true | { [name: string]: null | string | number | false | true } } };
export type Outcome = {
    readonly class: 'ok';
    readonly result: Result;
} | {
    readonly class: 'fail' | 'info';
    readonly error: string;
};
export type SeatInput = {
    readonly at: number;
    readonly random: number;
    readonly input: NodeInput;
};
export type NodeInput = {
    readonly kind: 'start';
} | {
    readonly kind: 'arrival';
    readonly from: NodeId;
    readonly number: number;
    readonly body: MessageBody;
} | {
    readonly kind: 'timer';
    readonly owner: TimerOwner;
    readonly timer: string;
} | {
    readonly kind: 'operation';
    readonly request: OperationRequest;
} | ({
    readonly kind: 'crash';
} & Crash) | {
    readonly kind: 'pause';
    readonly only?: StoppedPart;
} | {
    readonly kind: 'resume';
} | {
    readonly kind: 'decide';
    readonly option: string;
} | {
    readonly kind: 'emit';
    readonly output: ProgramOutput;
} | {
    readonly kind: 'skew';
    readonly offset: number;
    readonly drift?: number;
} | {
    readonly kind: 'jump';
    readonly by: number;
};
export type TimerOwner = 'replica' | 'driver';
export type Crash = {
    readonly disk: 'kept' | 'lost';
    readonly only?: StoppedPart;
};
export type ProgramOutput = { "lines": (string)[]; "notes"?: undefined | (string)[]; "copies"?: undefined | ({ "key": string; "value": null | string | number | false | true | (null | string | number | false | true)[]; "version": string })[]; "wake"?: undefined | number; "exit"?: undefined | string };
export type NodeFacts = Readonly<Pick<NodeState, 'id' | 'up' | 'paused' | 'hasClient' | 'clockOffset' | 'drift' | 'inputs'> & Partial<Pick<NodeState, 'pending'>>>;
export type NodeState = {
    readonly id: NodeId;
    up: boolean;
    paused: boolean;
    hasClient?: true;
    incarnation: number;
    clientIncarnation?: number;
    clockOffset: number;
    drift?: {
        readonly perMillion: number;
        readonly since: number;
    };
    inputs: number;
    choices?: number;
    deciding?: PendingDecision;
    sent: number;
    operations: number;
    pending: string[];
    replica: object;
    driver: object;
    durable: unknown;
};
export type PendingDecision = {
    open: OpenDecision;
    others?: OpenDecision[];
    readonly now: number;
    readonly answers: string[];
    queue: QueuedInput[];
};
export type QueuedInput = {
    readonly input: Input<ProtocolTypes>;
    readonly random: number;
};
export type Input<P extends ProtocolTypes> = {
    readonly kind: 'start';
} | {
    readonly kind: 'message';
    readonly from: NodeId;
    readonly message: P['message'];
} | {
    readonly kind: 'timer';
    readonly timer: P['timer'];
} | {
    readonly kind: 'request';
    readonly from: NodeId;
    readonly id: number;
    readonly request: P['request'];
} | {
    readonly kind: 'disconnected';
    readonly from: NodeId;
    readonly only?: StoppedPart;
} | {
    readonly kind: 'closed';
    readonly from: NodeId;
    readonly lane: number;
};
export interface ProtocolTypes {
    readonly knobs: object;
    readonly state: object;
    readonly durable: unknown;
    readonly message: object;
    readonly timer: string;
    readonly request: object;
    readonly reply: object;
}
export type QueuedMessages = {
    readonly from: NodeId;
    readonly to: NodeId;
    readonly count: number;
    readonly retryAt: number;
};
export type PackedSeat = object;
export type ClassState = {
    readonly seats: Table<SeatState>;
    readonly held: boolean;
    readonly pacePerMille: number;
    readonly onLoss: LossPolicy;
    readonly locked: boolean;
    readonly promised?: Promised;
    readonly horizon: number;
    readonly ended: boolean;
};
export type SeatState = {
    readonly by: 'student' | 'bot';
    readonly is: 'here' | 'away';
};
export type LossPolicy = "keep" | "crash" | "pause";
export type Promised = { "availabilityPerMille": null | number; "window": null | number };
export type WriteSnapshot = KeySnapshot & {
    readonly position: number;
    readonly side: {
        readonly partition: string;
        readonly first: NodeId;
    } | null;
};
export type KeySnapshot = {
    readonly key: string;
    readonly at: number;
    readonly copies: readonly DataView[];
    readonly mayBeAbsent: boolean;
    readonly isComplete: boolean;
    readonly isPartitioned: boolean;
};
export type Command = { "kind": "operate"; "node": string; "operation": { "kind": "read" | "write" | "delete" | "add" | "remove" | "cas" | "increment" | "append" | "merge" | "sync" | "create" | "watch" | "lock" | "unlock" | "transfer" | "post" | "like" | "reserve" | "checkout" | "send" | "join" | "leave" | "lead" | "reshard"; "key": string; "value"?: undefined | null | string | number | false | true; "expected"?: undefined | null | string | number | false | true; "to"?: undefined | string; "items"?: undefined | { "keep": (null | string | number | false | true)[]; "drop": (null | string | number | false | true)[] }; "options"?: undefined | { [name: string]: null | string | number | false | true | { [name: string]: null | string | number | false | true } } } } | { "kind": "decide"; "node": string; "decision": string; "option": string } | { "kind": "cut"; "from": { "group": string } | { "nodes": (string)[] }; "to": { "group": string } | { "nodes": (string)[] }; "oneWay": false | true; "traffic"?: undefined | "clients" | "replicas"; "flap"?: undefined | { "down": number; "up": number } } | { "kind": "shape"; "shape": "halves" | "minority" | "sides" | "bridge" | "star" | "ring"; "sides"?: undefined | number; "nodes"?: undefined | (string)[]; "flap"?: undefined | { "down": number; "up": number } } | { "kind": "sever"; "pairs": ([string, string])[]; "flap"?: undefined | { "down": number; "up": number } } | { "kind": "heal"; "between": null | { "from": { "group": string } | { "nodes": (string)[] }; "to": { "group": string } | { "nodes": (string)[] }; "oneWay": false | true } } | { "kind": "undo"; "fault": number } | { "kind": "isolate"; "node": string } | { "kind": "link"; "from": { "group": string } | { "nodes": (string)[] }; "to": { "group": string } | { "nodes": (string)[] }; "oneWay": false | true; "delay"?: undefined | number; "jitter"?: undefined | number; "loss"?: undefined | number; "duplication"?: undefined | number } | { "kind": "crash"; "node": string; "disk": "kept" | "lost"; "only"?: undefined | "server" } | { "kind": "restart"; "node": string } | { "kind": "pause"; "node": string; "only"?: undefined | "server" } | { "kind": "resume"; "node": string } | { "kind": "skew"; "node": string; "offset": number; "drift"?: undefined | number } | { "kind": "jump"; "node": string; "by": number } | { "kind": "timeout"; "node": string } | { "kind": "group"; "name": string; "nodes": (string)[] } | { "kind": "move"; "node": string; "group": string } | { "kind": "seat"; "node": string; "by": "student" | "bot" } | { "kind": "presence"; "node": string; "is": "here" | "away" } | { "kind": "hold"; "held": false | true } | { "kind": "pace"; "perMille": number } | { "kind": "policy"; "onLoss": "keep" | "crash" | "pause" } | { "kind": "lock"; "locked": false | true } | { "availabilityPerMille": null | number; "window": null | number; "kind": "promise" } | { "kind": "horizon"; "until": number } | { "kind": "end" } | { "kind": "emit"; "node": string; "output": { "lines": (string)[]; "notes"?: undefined | (string)[]; "copies"?: undefined | ({ "key": string; "value": null | string | number | false | true | (null | string | number | false | true)[]; "version": string })[]; "wake"?: undefined | number; "exit"?: undefined | string } };
export type Entry = { "seq": number; "at": number; "command": { "kind": "operate"; "node": string; "operation": { "kind": "read" | "write" | "delete" | "add" | "remove" | "cas" | "increment" | "append" | "merge" | "sync" | "create" | "watch" | "lock" | "unlock" | "transfer" | "post" | "like" | "reserve" | "checkout" | "send" | "join" | "leave" | "lead" | "reshard"; "key": string; "value"?: undefined | null | string | number | false | true; "expected"?: undefined | null | string | number | false | true; "to"?: undefined | string; "items"?: undefined | { "keep": (null | string | number | false | true)[]; "drop": (null | string | number | false | true)[] }; "options"?: undefined | { [name: string]: null | string | number | false | true | { [name: string]: null | string | number | false | true } } } } | { "kind": "decide"; "node": string; "decision": string; "option": string } | { "kind": "cut"; "from": { "group": string } | { "nodes": (string)[] }; "to": { "group": string } | { "nodes": (string)[] }; "oneWay": false | true; "traffic"?: undefined | "clients" | "replicas"; "flap"?: undefined | { "down": number; "up": number } } | { "kind": "shape"; "shape": "halves" | "minority" | "sides" | "bridge" | "star" | "ring"; "sides"?: undefined | number; "nodes"?: undefined | (string)[]; "flap"?: undefined | { "down": number; "up": number } } | { "kind": "sever"; "pairs": ([string, string])[]; "flap"?: undefined | { "down": number; "up": number } } | { "kind": "heal"; "between": null | { "from": { "group": string } | { "nodes": (string)[] }; "to": { "group": string } | { "nodes": (string)[] }; "oneWay": false | true } } | { "kind": "undo"; "fault": number } | { "kind": "isolate"; "node": string } | { "kind": "link"; "from": { "group": string } | { "nodes": (string)[] }; "to": { "group": string } | { "nodes": (string)[] }; "oneWay": false | true; "delay"?: undefined | number; "jitter"?: undefined | number; "loss"?: undefined | number; "duplication"?: undefined | number } | { "kind": "crash"; "node": string; "disk": "kept" | "lost"; "only"?: undefined | "server" } | { "kind": "restart"; "node": string } | { "kind": "pause"; "node": string; "only"?: undefined | "server" } | { "kind": "resume"; "node": string } | { "kind": "skew"; "node": string; "offset": number; "drift"?: undefined | number } | { "kind": "jump"; "node": string; "by": number } | { "kind": "timeout"; "node": string } | { "kind": "group"; "name": string; "nodes": (string)[] } | { "kind": "move"; "node": string; "group": string } | { "kind": "seat"; "node": string; "by": "student" | "bot" } | { "kind": "presence"; "node": string; "is": "here" | "away" } | { "kind": "hold"; "held": false | true } | { "kind": "pace"; "perMille": number } | { "kind": "policy"; "onLoss": "keep" | "crash" | "pause" } | { "kind": "lock"; "locked": false | true } | { "availabilityPerMille": null | number; "window": null | number; "kind": "promise" } | { "kind": "horizon"; "until": number } | { "kind": "end" } | { "kind": "emit"; "node": string; "output": { "lines": (string)[]; "notes"?: undefined | (string)[]; "copies"?: undefined | ({ "key": string; "value": null | string | number | false | true | (null | string | number | false | true)[]; "version": string })[]; "wake"?: undefined | number; "exit"?: undefined | string } }; "ref": null | string };
export type Replaced = {
    readonly fold: Simulation;
    readonly carried: number;
    readonly missed: number;
};
export type Choice = Pick<Header, 'system' | 'stores' | 'knobs' | 'workload' | 'nodes' | 'spares'>;
export interface Mirror {
    readonly plan: Plan;
    readonly now: number;
    readonly node: NodeFacts;
    readonly view: ReplicaView;
    readonly heard: Readonly<Table<number>>;
    readonly operations: readonly OperationRecord[];
    readonly decision?: OpenDecision | null;
    readonly moves?: readonly AppliedDecision[];
    set observe(observer: Observer<[
        event: MirrorEvent
    ]> | null);
    take(input: SeatInput): void;
    advance(until: number): void;
    digest(): string;
}
export type MirrorEvent = {
    readonly kind: 'sent';
    readonly at: number;
    readonly to: NodeId;
    readonly number: number;
    readonly body: MessageBody;
} | {
    readonly kind: 'heard';
    readonly at: number;
    readonly from: NodeId;
    readonly body: MessageBody;
} | {
    readonly kind: 'mark';
    readonly at: number;
    readonly mark: Mark;
} | {
    readonly kind: 'finished';
    readonly at: number;
    readonly id: string;
    readonly outcome: Outcome;
};
