' Subroutines that edit a document as a reviewer would. The test adds Edits,
' which calls them. After an error the remaining files are not saved.

Dim doc As Object

Sub Main
	On Error GoTo Failed
	Edits
Failed:
	StarDesktop.terminate()
End Sub

Function Setting(key, content)
	Dim p As New com.sun.star.beans.PropertyValue
	p.Name = key
	p.Value = content
	Setting = p
End Function

Sub Begin(path, tracked)
	doc = StarDesktop.loadComponentFromURL(ConvertToURL(path), "_blank", 0, Array(Setting("Hidden", True)))
	doc.RecordChanges = tracked
End Sub

Sub Finish(path)
	doc.setModified(True)
	doc.storeAsURL(ConvertToURL(path), Array(Setting("FilterName", "MS Word 2007 XML")))
	doc.close(True)
End Sub

' Returns a cursor that selects the first occurrence of words.
Function Locate(words)
	Dim search, found
	search = doc.createSearchDescriptor()
	search.SearchString = words
	search.SearchCaseSensitive = True
	found = doc.findFirst(search)
	Locate = found.getText().createTextCursorByRange(found)
End Function

Sub Swap(words, replacement)
	Locate(words).setString(replacement)
End Sub

Sub Embolden(words)
	Dim c
	c = Locate(words)
	c.CharWeight = com.sun.star.awt.FontWeight.BOLD
End Sub

Sub BreakAt(c)
	c.getText().insertControlCharacter(c, com.sun.star.text.ControlCharacter.PARAGRAPH_BREAK, False)
End Sub

Sub SplitAt(words)
	Dim c
	c = Locate(words)
	c.collapseToStart()
	BreakAt c
End Sub

Sub JoinBelow(words)
	Dim c
	c = Locate(words)
	c.gotoEndOfParagraph(False)
	c.getText().insertString(c, " ", False)
	c.goRight(1, True)
	c.setString("")
End Sub

Sub AddBelow(words, paragraph)
	Dim c
	c = Locate(words)
	c.gotoEndOfParagraph(False)
	BreakAt c
	c.getText().insertString(c, paragraph, False)
End Sub

Sub Remove(words)
	Dim c
	c = Locate(words)
	c.gotoStartOfParagraph(False)
	c.gotoNextParagraph(True)
	c.setString("")
End Sub

Sub Remark(words, content)
	Dim c, note
	c = Locate(words)
	note = doc.createInstance("com.sun.star.text.textfield.Annotation")
	note.Author = "Ngô Chair"
	note.Content = content
	c.getText().insertTextContent(c, note, True)
End Sub

' Runs a command of the Table menu in the cell that has words.
Sub InCell(words, action)
	Dim view
	view = doc.getCurrentController()
	view.select(Locate(words))
	createUnoService("com.sun.star.frame.DispatchHelper").executeDispatch(view.getFrame(), action, "", 0, Array())
End Sub

Sub RemoveRow(words)
	InCell words, ".uno:DeleteRows"
End Sub

' Adds a row below the one that has words, and types content in the same column.
Sub AddRow(words, content)
	Dim c, above
	InCell words, ".uno:InsertRowsAfter"
	c = Locate(words)
	above = c.Cell.CellName
	c.TextTable.getCellByName(Left(above, 1) & (CInt(Mid(above, 2)) + 1)).setString(content)
End Sub
