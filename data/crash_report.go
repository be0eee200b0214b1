package data

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"time"

	"thuky/meeting/lang"
)

// ReportFault writes a crash report to a file next to the database. The report
// contains no meeting data. It returns an error that wraps cause and tells the
// user that nothing is lost.
func ReportFault(database string, now time.Time, version string, cause error, stack []byte) error {
	var b bytes.Buffer
	fmt.Fprintf(&b, "thuky %s, %s, %s/%s, %s\n%v\n\n%s", version, runtime.Version(), runtime.GOOS, runtime.GOARCH,
		now.Format(time.RFC3339), cause, stack)
	path := filepath.Join(filepath.Dir(database), "thuky-loi-"+now.Format("20060102-150405")+".txt")
	advice := lang.Text{
		", sau cuộc họp gửi tệp %s cho người phụ trách phần mềm",
		", and after the meeting send the file %s to whoever looks after the software",
	}.With(path)
	if err := os.WriteFile(path, b.Bytes(), 0o600); err != nil {
		advice = lang.Text{} // report the crash without mentioning a file
	}
	reportErr := lang.Errorf(nil, lang.Text{
		"Chương trình gặp lỗi và đã đóng; mọi việc đã hiện đều được lưu: mở lại “thuky” để họp tiếp%s.",
		"The program had a fault and closed; all that was shown is saved: start “thuky” again and go on%s.",
	}, advice)
	reportErr.Cause = cause
	return reportErr
}
