package command

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"
)

func TestProgress_AppearsAfterDelay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var b bytes.Buffer
		p := newProgress(&b)
		p.update("một, còn 2")
		time.Sleep(progressDelay - time.Millisecond)
		p.mu.Lock() // a timer writes to b
		if b.Len() > 0 {
			t.Errorf("shown at once: %q", b.String())
		}
		p.mu.Unlock()
		time.Sleep(2 * time.Millisecond)
		synctest.Wait()
		p.update("hai")
		p.stop()
		p.stop()
		p.update("ba")
		if got, want := b.String(), "\rmột, còn 2\rhai       \r   \r"; got != want {
			t.Errorf("%q, want %q", got, want)
		}
	})
}

func TestProgress_StaysHiddenForQuickTask(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var b bytes.Buffer
		p := newProgress(&b)
		p.update("một")
		p.stop()
		time.Sleep(2 * progressDelay)
		synctest.Wait()
		if b.Len() > 0 {
			t.Errorf("%q", b.String())
		}
	})
}

func TestStartProgress_IgnoresNonTerminal(t *testing.T) {
	f, err := os.Create(filepath.Join(t.TempDir(), "stderr"))
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range []*progress{startProgress(&bytes.Buffer{}), startProgress(f)} {
		if p.terminal != nil {
			t.Errorf("%+v", p)
		}
		p.update("một")
		p.stop()
	}
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
}
