package example

import (
	"bufio"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/gomodule/redigo/redis"
	"github.com/mna/redisc"
)

type world struct {
	t     *testing.T
	nodes []string
	conn  redis.Conn
}

// start launches a cluster for this test and stops it when the test ends.
func start(t *testing.T) *world {
	bridge := exec.Command("npx", "--no", "slotscope", "bridge", "--port", "0", "--control-port", "0")
	bridge.Stderr = os.Stderr
	out, err := bridge.StdoutPipe()
	must(t, err)
	must(t, bridge.Start())
	t.Cleanup(func() { bridge.Process.Signal(syscall.SIGTERM); bridge.Wait() })
	ready, err := bufio.NewReader(out).ReadString('\n')
	must(t, err)

	w := &world{t: t}
	for _, word := range strings.Fields(ready)[1:] {
		if port := strings.TrimPrefix(word, "control="); port != word {
			w.conn, err = redis.Dial("tcp", "127.0.0.1:"+port)
			must(t, err)
		} else {
			w.nodes = append(w.nodes, "127.0.0.1:"+word)
		}
	}
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("%s", w.control("REPORT"))
		}
	})
	return w
}

// control sends one command to the control port.
func (w *world) control(command string, arguments ...any) any {
	reply, err := w.conn.Do(command, arguments...)
	must(w.t, err)
	return reply
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// do sends one command to the master that owns its key.
func do(t *testing.T, cluster *redisc.Cluster, command string, arguments ...any) string {
	conn, err := redisc.RetryConn(cluster.Get(), 3, 10*time.Millisecond)
	must(t, err)
	defer conn.Close()
	reply, err := redis.String(conn.Do(command, arguments...))
	must(t, err)
	return reply
}

func TestAnOrderSurvivesAFailover(t *testing.T) {
	w := start(t)
	cluster := &redisc.Cluster{StartupNodes: w.nodes}
	defer cluster.Close()
	must(t, cluster.Refresh())

	do(t, cluster, "SET", "order", "1")
	w.control("SETTLED")
	w.control("KILL", w.control("OWNER", "order"))
	w.control("ADVANCE", 5000)
	must(t, cluster.Refresh())

	if order := do(t, cluster, "GET", "order"); order != "1" {
		t.Errorf("the order is %q", order)
	}
	if lost := w.control("LOST").([]any); len(lost) > 0 {
		t.Errorf("lost: %s", lost)
	}
	if atRisk := w.control("ATRISK").([]any); len(atRisk) > 0 {
		t.Errorf("at risk: %s", atRisk)
	}
}
