// Provides a fake server for the GitHub and GitLab comment APIs.

import {once} from "node:events";
import {createServer} from "node:http";
import type {AddressInfo} from "node:net";

/** A running fake comment server and the data that it has received. */
export interface CommentServer {
  readonly address: string;
  readonly comments: {readonly id: number; body: string}[];
  /** The method and path of every request. */
  readonly asked: string[];
  close(): void;
}

/** Starts the server on the loopback interface, with one existing comment from another author. */
export async function startCommentServer(): Promise<CommentServer> {
  const comments = [{id: 1, body: "Looks good."}];
  const asked: string[] = [];
  const server = createServer(async (request, response) => {
    let text = "";
    for await (const part of request) text += part;
    const path = (request.url ?? "").replace(/\?.*/, "");
    asked.push(`${request.method} ${path}`);
    if (request.method === "GET") return void response.end(JSON.stringify(comments));
    const {body} = JSON.parse(text);
    const old = comments.find(({id}) => path.endsWith(`/${id}`));
    if (old && request.method !== "POST") old.body = body;
    else comments.push({id: comments.length + 1, body});
    response.end("{}");
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {address, comments, asked, close: () => server.close()};
}
