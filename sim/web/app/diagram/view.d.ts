// The types of the cluster diagram's drawing code. Lengths are in the units of the SVG's viewBox.

/** The name of the cluster is "cluster". */
type PickTarget =
  | { kind: "broker" | "controller" | "producer" | "member" | "group" | "topic" | "cluster"; name: string }
  | { kind: "link"; client: string; broker: string };

interface ClusterViewOptions {
  /** Without it, machines and links are not buttons. */
  onPick?: (target: PickTarget, element: SVGElement) => void;
  /** Whether the reader knows a term of the glossary. Without it, the diagram uses all terms. */
  knows?: (term: string) => boolean;
  /** The view updates this object, so that a later view of the same run can continue with it. */
  choice?: DiagramChoice;
  /** The width of a narrow screen in pixels. With it, the diagram stacks its parts. */
  stackWidth?: number;
  /** Whether the diagram has little height, because it shares a stage with the charts. */
  isLow?: boolean;
}

/** What the user has chosen: the opened lane (-1 for all lanes) and the main group. */
interface DiagramChoice { lane?: number; group?: string }
interface ShapeAction { pick?: PickTarget; choose?: DiagramChoice }

type ShapeAttributes = Record<string, string | number | undefined>;
/** The description of an SVG element. A shape with a key keeps its element from one frame to the next. */
interface Shape {
  tag: string; attributes: ShapeAttributes; children: Shape[]; text?: string; key?: string; action?: ShapeAction;
}

interface Area { x: number; y: number; w: number; h: number }
interface Column { x: number; w: number }
/** The width of the diagram, and the columns of its three parts. */
interface Places { width: number; producers: Column; cluster: Column; groups: Column }
interface Spot { x: number; y: number }

/** One part of a line of text. Colours are the names of the variables in diagram.css, without their prefix. */
interface Span {
  text: string; size?: number; colour?: string; bold?: boolean;
  /** The colours of a rounded background and of its outline. */
  pill?: string; outline?: string;
  /** A pie before the text, with the elapsed fraction of a timeout. */
  timer?: number;
  /** Aligns the span with the right end of the line. */
  right?: boolean;
  /** If the line is too long, `short` replaces the text. An empty string removes the span. */
  short?: string;
  /** The field of the frame that the text shows. It becomes the attribute data-fact. */
  fact?: string;
}
type Spans = (Span | false | 0 | "" | null | undefined)[];

/** The point where a link meets a client's card. */
interface LinkPort extends Spot { link: Link }
/** The links of a producer or group that share one arrow. */
interface LinkBundle extends Spot { links: Link[] }
interface ClientPorts { producers: LinkPort[]; members: LinkPort[]; bundles: LinkBundle[] }
/** The card of a broker or controller. */
interface NodeArea extends Area { name: string }
/** A named record at a client. */
interface ClientRecord {
  box: Box; text: string; remark: string; mark?: string;
  /** The class that sets the colour of its key. */
  keyClass?: string;
}
/** Without `lines`, the list has the size for a card. */
interface RecordList { title: string; colour: string; records: ClientRecord[]; width: number; lines?: number }

type Scene = import("./scene.js").Scene;
type Plan = import("./plan.js").Plan;
type Stack = import("./stack.js").Stack;
type Pen = import("./pen.js").Pen;
