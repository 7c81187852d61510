package shop

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
)

// serve starts a scenario, and returns the bootstrap servers of its first application. At the end of the test, it
// fails the test unless the scenario's expectations hold. kafkasim must be on the PATH.
func serve(t *testing.T, scenario string) []string {
	command := exec.Command("kafkasim", "serve", scenario, "--quiet")
	command.Stderr = os.Stderr
	pipe, err := command.StdoutPipe()
	if err == nil {
		err = command.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	output := bufio.NewReader(pipe)
	t.Cleanup(func() {
		_ = command.Process.Signal(syscall.SIGTERM)
		verdict, _ := io.ReadAll(output)
		if err := command.Wait(); err != nil {
			t.Errorf("kafkasim: %v\n%s", err, verdict)
		}
	})
	line, err := output.ReadString('\n')
	if err != nil {
		t.Fatal("kafkasim serve has not started")
	}
	words := strings.Fields(line)
	return strings.Split(words[len(words)-1], ",")
}
