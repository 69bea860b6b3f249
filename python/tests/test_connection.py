"""Tests of the connection to a cluster. They need no node, but start servers of their own on this machine."""

import http.server
import os
import socket
import tempfile
import threading
import unittest
from pathlib import Path
from typing import List, Mapping, Optional, Tuple
from unittest import mock

import entrain_client as entrain

OWN_RELEASE = {"Entrain-Release": entrain.__version__}


class ConnectionTest(unittest.TestCase):
    def server(self, headers: Mapping[str, str] = OWN_RELEASE, status: int = 200) -> Tuple[str, List[Tuple[str, Optional[str]]]]:
        """Returns the address of a server with a fixed answer, and the method and the token of each request that it gets."""
        requests: List[Tuple[str, Optional[str]]] = []

        class Handler(http.server.BaseHTTPRequestHandler):
            def answer(self) -> None:
                requests.append((self.command, self.headers["Authorization"]))
                self.rfile.read(int(self.headers.get("Content-Length", 0)))
                self.send_response(status)
                for name, value in headers.items():
                    self.send_header(name, value)
                self.end_headers()
                self.wfile.write(b'{"nodes": []}')

            do_GET = do_POST = do_CONNECT = answer  # noqa: N815

            def log_message(self, *_: object) -> None:
                pass

        server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return f"http://127.0.0.1:{server.server_port}", requests

    def test_repeats_a_request_once_on_a_new_connection(self) -> None:
        node, _ = self.server()
        silence = socket.timeout("timed out")
        answer = mock.MagicMock(headers=OWN_RELEASE)
        answer.__enter__.return_value.read.return_value = b'{"nodes": []}'
        with mock.patch("urllib.request.OpenerDirector.open", side_effect=[silence, answer]) as opened:
            entrain.connect(node, "secret")
        self.assertEqual(opened.call_count, 2)
        with mock.patch("urllib.request.OpenerDirector.open", side_effect=silence) as opened:
            self.assertRaisesRegex(entrain.EntrainError, "no node answers: .*timed out", entrain.connect, node, "secret")
        self.assertEqual(opened.call_count, 2)

    def test_says_that_it_needs_nodes_of_its_own_release(self) -> None:
        cases: List[Tuple[Mapping[str, str], str]] = [({}, "an earlier release"), ({"Entrain-Release": "99.0.0"}, "has release 99.0.0")]
        for headers, found in cases:
            with self.assertRaisesRegex(entrain.EntrainError, f"needs nodes of the same release: .*{found}"):
                entrain.connect(self.server(headers)[0], "secret")

    def test_changes_nothing_on_a_node_of_another_release(self) -> None:
        (other, refused), (own, accepted) = self.server({}), self.server()
        entrain.Cluster([other, own], "secret", None).remove("data")
        self.assertEqual((refused, accepted[-1]), ([("GET", None)], ("POST", "Bearer secret")))

    def test_gives_the_token_to_no_proxy(self) -> None:
        (proxy, proxied), (node, direct) = self.server(), self.server()
        variables = {name: proxy for kind in ("http", "https", "all") for name in (f"{kind}_proxy", f"{kind.upper()}_PROXY")}
        with mock.patch.dict(os.environ, variables, clear=True):
            entrain.connect(node, "secret")
            self.assertRaises(entrain.EntrainError, entrain.connect, node.replace("http", "https"), "secret")
        self.assertEqual((proxied, direct), ([], [("GET", "Bearer secret")]))

    @unittest.skipIf(os.name == "nt", "Windows has no permission bits")
    def test_uses_only_a_private_token_file(self) -> None:
        node, requests = self.server()
        with tempfile.TemporaryDirectory() as folder:
            token = Path(folder, "token")
            token.write_text("secret\n")
            for permission in (0o644, 0o640, 0o602):
                token.chmod(permission)
                self.assertRaisesRegex(entrain.EntrainError, f"permission {permission:04o}.*chmod 0600", entrain.connect, node, str(token))
            token.chmod(0o400)
            with mock.patch("os.getuid", return_value=os.getuid() + 1):
                self.assertRaisesRegex(entrain.EntrainError, "belongs to uid", entrain.connect, node, token)
            self.assertEqual(requests, [])
            entrain.connect(node, token)
        self.assertEqual(requests, [("GET", "Bearer secret")])

    def test_needs_the_engine_only_to_send_and_fetch_files(self) -> None:
        cluster = entrain.connect(self.server()[0], "secret")
        with tempfile.TemporaryDirectory() as folder, mock.patch.dict(os.environ, ENTRAIN_HOME=folder):
            with mock.patch.object(cluster, "request", return_value=entrain.Record(id="run")) as requested:
                run = cluster.submit("only-in-the-root", 1)
                cluster.submit_perturb("only-in-the-root", 2, silence="neuron <= 100")
                self.assertRaisesRegex(entrain.EntrainError, "by the engine, which pip installs", cluster.submit, folder, 1)
                self.assertRaisesRegex(entrain.EntrainError, "by the engine, which pip installs", run.fetch)
        self.assertEqual([call.args[:2] for call in requested.call_args_list], [("POST", "runs")] * 2)

    def test_follows_no_redirect(self) -> None:
        other, requests = self.server()
        with self.assertRaisesRegex(entrain.EntrainError, "redirects"):
            entrain.connect(self.server({"Location": other}, 302)[0], "secret")
        self.assertEqual(requests, [])

    @mock.patch.dict(os.environ, {"http_proxy": "http://127.0.0.1:1"}, clear=True)
    @mock.patch("socket.create_connection", side_effect=ConnectionRefusedError)
    def test_uses_plain_http_for_another_machine_only_if_the_network_is_trusted(self, connected: mock.Mock) -> None:
        for host in ("192.0.2.1", "n1.example", "127.0.0.1.example", "localhost.example", "[2001:db8::1]", "0.0.0.0"):
            with self.assertRaisesRegex(entrain.EntrainError, "unencrypted.*insecure=True"):
                entrain.connect(["http://localhost:1", f"HTTP://{host}:1"], "secret")
        connected.assert_not_called()
        self.assertRaisesRegex(entrain.EntrainError, "no node answers", entrain.connect, "http://n1.example:2", "secret", insecure=True)
        os.environ["ENTRAIN_INSECURE"] = "1"
        self.assertRaisesRegex(entrain.EntrainError, "no node answers", entrain.connect, "http://n1.example:2", "secret")
        self.assertEqual([call.args[0] for call in connected.call_args_list], [("n1.example", 2)] * 2)


if __name__ == "__main__":
    unittest.main()
