import {readFileSync} from "node:fs";

/**
 * Writes a file as the comment of the pull request (GitHub) or merge request (GitLab) whose pipeline this is, in place
 * of the one it wrote before: `node comment.js change.md [NAME]`. Comments of different names stand side by side.
 */
const MARK = `<!-- ${process.argv[3] ?? "headroom"} -->`;
const MOST_COMMENTS = 100;

/** Where comments are, and how they are asked for. */
interface Place {
  readonly comments: string;
  readonly commentOf: (id: number) => string;
  readonly headers: Readonly<Record<string, string>>;
  /** How a comment is changed. */
  readonly change: "PATCH" | "PUT";
}

interface Comment {
  readonly id: number;
  readonly body: string;
}

const file = process.argv[2];
if (!file) throw new Error("Missing file argument. Usage: node comment.js FILE [NAME]");
await write(placeOf(process.env), `${MARK}\n${readFileSync(file, "utf8")}`);

function placeOf(env: NodeJS.ProcessEnv): Place {
  const of = (name: string) => {
    const value = env[name];
    if (!value)
      throw new Error(`${name} is not set. This script must run in a pull request or merge request pipeline.`);
    return value;
  };
  if (env.GITLAB_CI) {
    const project = `${of("CI_API_V4_URL")}/projects/${of("CI_PROJECT_ID")}`;
    const comments = `${project}/merge_requests/${of("CI_MERGE_REQUEST_IID")}/notes`;
    const headers = {"PRIVATE-TOKEN": of("HEADROOM_TOKEN")};
    return {comments, commentOf: (id) => `${comments}/${id}`, headers, change: "PUT"};
  }
  const issues = `${of("GITHUB_API_URL")}/repos/${of("GITHUB_REPOSITORY")}/issues`;
  return {
    comments: `${issues}/${of("HEADROOM_PULL_REQUEST")}/comments`,
    commentOf: (id) => `${issues}/comments/${id}`,
    headers: {authorization: `Bearer ${of("HEADROOM_TOKEN")}`},
    change: "PATCH"
  };
}

async function write({comments, commentOf, headers, change}: Place, body: string): Promise<void> {
  const send = async (address: string, method: string, content?: object) => {
    const init = {method, headers: {...headers, "content-type": "application/json"}};
    const response = await fetch(address, content ? {...init, body: JSON.stringify(content)} : init);
    if (!response.ok) throw new Error(`${method} ${address}: ${response.status} ${await response.text()}`);
    return response.json();
  };
  const before = await lastOf(async (page) => send(`${comments}?per_page=${MOST_COMMENTS}&page=${page}`, "GET"));
  if (before) await send(commentOf(before.id), change, {body});
  else await send(comments, "POST", {body});
}

/** The comment that was written before, on whichever page it is. */
async function lastOf(read: (page: number) => Promise<readonly Comment[]>, page = 1): Promise<Comment | undefined> {
  const comments = await read(page);
  const found = comments.find(({body}) => body.startsWith(MARK));
  return found ?? (comments.length < MOST_COMMENTS ? undefined : lastOf(read, page + 1));
}
