package meeting

import "testing"

func TestAsSentence_JoinsDate(t *testing.T) {
	for subject, want := range map[string]string{
		"Minutes - December 7":                    "the minutes of December 7",
		"the Minutes: 7 Dec 2026":                 "the minutes of 7 Dec 2026",
		"Special Meeting Minutes (12/7/2026)":     "the Special Meeting minutes of 12/7/2026",
		"the minutes of the last meeting - 7 May": "the minutes of the last meeting (7 May)",
		"Accounts—March 2026":                     "Accounts (March 2026)",
	} {
		n := NewItem{Name: "Approval of " + subject}
		if got := n.asSentence(n.AsMotion()); got != "That "+want+" be approved" {
			t.Errorf("%s: got %q", n.Name, got)
		}
	}
}

func TestOwnMotion_KeepsEverydaySubjects(t *testing.T) {
	names := []string{
		"Appointment of Auditor - Nick Quill", "Acceptance of resignation - Mary Vane", "That minutes - May 3 be read",
		"Motion: That fees - Nick Quill be approved", "Thông qua Báo cáo - Thư ký", "Roof - Nick Quill",
	}
	for _, subject := range []string{
		"the agenda", "Minutes", "the minutes of 7 December", "the 2026 - 2027 budget", "January - March accounts",
		"Contract - Roof Repair", "Contract - John Quill", "Contracts - Kite Roofing Ltd", "Invoices (see list)",
		"Membership - Mary Vane", "new member (Mary Vane)", "Salary - Clerk", "Expenses - Chair", "Co-option - Ann Vane",
		"Payments - £1,200", "Resolution 2026-14", "Policy: Data Protection", "Minutes (pages 3-5)", "Budget 2027/28",
		"Reports - Treasurer's Report", "Lease - Mill Lane", "Plans - Village Hall", "Grant (Scouts)", "By-law 12",
		"Fees - 10% rise", "Ordinance 5 - Second Reading", "Bid - Phase 2", "the Clerk's report", "Hall hire - weekends",
		"Accounts (March) and budget", "Leave of absence - Cllr Vane", "Works - Victoria Park", "Calendar - 2027",
		"Consent Agenda", "Site plan - 14 Kite Road", "Audit (unqualified)", "Grant - Mary Vane",
		"Loan - John Quill", "Honorarium - Treasurer", "Job Description - Town Clerk",
		"Road Closure - George Street", "Overtime - Di Frost", "the accounts – Hon. Treasurer",
	} {
		names = append(names, "Approval of "+subject)
	}

	for _, heading := range names {
		if n := (NewItem{Name: heading}); n.OwnMotion() != n.AsMotion() {
			t.Errorf("%s: got %q", heading, n.OwnMotion())
		}
	}
}
