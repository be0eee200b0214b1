package etcd

import (
	"context"
	"net/http"
	"slices"
	"sync"
	"time"
)

// Events bear the time of the cluster, not that of whichever machine wrote them. etcd tells no time, but its servers answer by HTTP too,
// with the second in which they do: some answers at different moments tell more than the second.
const (
	answers = 4
	apart   = 230 * time.Millisecond
)

// clock is how far this machine's is behind, as long as nobody sets it.
type clock struct {
	mu    sync.Mutex
	known chan struct{} // closed when it has been measured
	by    time.Duration
	at    time.Time // when
}

// set measures it, beside whatever else is done.
func (c *clock) set(measure func() (time.Duration, bool)) {
	known := make(chan struct{})
	c.known, c.at = known, time.Now()
	go func() {
		by, told := measure()
		c.mu.Lock()
		defer c.mu.Unlock()
		if told {
			c.by = by
		}
		close(known)
	}()
}

// behind is what was measured. Where the clock has been set since, it shows other hours than have gone by, and is measured again.
func (c *clock) behind(measure func() (time.Duration, bool)) time.Duration {
	c.mu.Lock()
	now := time.Now()
	if shown := now.Round(0).Sub(c.at.Round(0)); (shown - now.Sub(c.at)).Abs() > time.Second {
		c.set(measure)
	}
	known := c.known
	c.mu.Unlock()
	<-known
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.by
}

// span is within which something lies.
type span struct{ least, most time.Duration }

// measure finds out how far this machine's clock is behind the servers': the one in the middle decides. It is 0 where no difference can
// be made out, or no server tells.
func (s *Store) measure() (behind time.Duration, told bool) {
	spans := make(chan span)
	client := &http.Client{
		Timeout: firstAttempt, Transport: &http.Transport{TLSClientConfig: s.secure, DisableKeepAlives: true},
	}
	for _, server := range s.servers {
		go func() { spans <- ask(s.ctx, client, server) }()
	}
	all := []time.Duration{}
	for range s.servers {
		switch behind := <-spans; {
		case behind.least > behind.most: // it does not tell
		case behind.least <= 0 && behind.most >= 0:
			all = append(all, 0)
		default:
			all = append(all, (behind.least+behind.most)/2)
		}
	}
	if len(all) == 0 {
		return 0, false
	}
	slices.Sort(all)
	return all[len(all)/2], true
}

// ask asks one server. A span that is empty says that it does not tell.
func ask(ctx context.Context, client *http.Client, server string) span {
	const ever = 1 << 62
	behind, told := span{-ever, ever}, 0
	for range answers {
		question, err := http.NewRequestWithContext(ctx, http.MethodGet, server+"/version", nil)
		if err != nil {
			break
		}
		asked := time.Now()
		answer, err := client.Do(question)
		if err != nil {
			break
		}
		_ = answer.Body.Close()
		second, err := http.ParseTime(answer.Header.Get("Date"))
		if err != nil {
			break
		}
		behind.least = max(behind.least, time.Until(second))
		behind.most = min(behind.most, second.Add(time.Second).Sub(asked))
		told++
		time.Sleep(apart)
	}
	if told == 0 {
		return span{1, 0}
	}
	return behind
}
