<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"><w:body>
<w:p><w:pPr><w:pStyle w:val="Draft"/><w:ind w:left="120" w:right="8084"/></w:pPr><w:r><w:t xml:space="preserve">DRAFT</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Superior"/></w:pPr><w:r><w:t xml:space="preserve">RIVERSIDE COMMUNITY ASSOCIATION</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Agency"/></w:pPr><w:r><w:t xml:space="preserve">RIVERSIDE CHESS CLUB</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Title"/></w:pPr><w:r><w:t xml:space="preserve">MINUTES</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Subtitle"/></w:pPr><w:r><w:t xml:space="preserve">Annual General Meeting 2026</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="AfterTable"/><w:spacing w:after="240"/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="Notice"/></w:pPr><w:r><w:t xml:space="preserve">The figures in this paper are illustrative.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="BodyText"/></w:pPr><w:r><w:rPr><w:b/><w:bCs/></w:rPr><w:t xml:space="preserve">Began: </w:t></w:r><w:r><w:t xml:space="preserve">7.30 pm on 3 March 2026.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="BodyText"/></w:pPr><w:r><w:rPr><w:b/><w:bCs/></w:rPr><w:t xml:space="preserve">Place: </w:t></w:r><w:r><w:t xml:space="preserve">Village Hall, Mill Lane.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Heading1"/></w:pPr><w:r><w:t xml:space="preserve">Attendance:</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="ListParagraph"/><w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr></w:pPr><w:r><w:t xml:space="preserve">Members: 12 in all; present 10; apologies 2 (Henry Moss and Joan Lee); absent without apologies 0. The quorum is at least 1/3: 4 of 12. There was a quorum throughout;</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="ListParagraph"/><w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr></w:pPr><w:r><w:t xml:space="preserve">In attendance: Councillor Ruth Adeyemi.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Heading1"/></w:pPr><w:r><w:t xml:space="preserve">Proceedings:</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Heading2"/></w:pPr><w:r><w:t xml:space="preserve">1. Minutes of the previous meeting</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="BodyText"/></w:pPr><w:r><w:t xml:space="preserve">The minutes of 4 March 2025 were approved as a correct record and signed by the Chair.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Heading2"/></w:pPr><w:r><w:t xml:space="preserve">2. Accounts</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="BodyText"/></w:pPr><w:r><w:t xml:space="preserve">RESOLVED: That the accounts for 2025 be approved. Proposed by Amelia Hart, seconded by Ben Okafor. Carried, 9 for, none against, 1 abstaining.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Heading2"/></w:pPr><w:r><w:t xml:space="preserve">3. Elections</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Heading3"/></w:pPr><w:r><w:t xml:space="preserve">a) Committee</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="BodyText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Seven candidates stood for five seats. The vote was by secret ballot. Papers issued 10; returned 10; valid 9; invalid 1.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Caption"/></w:pPr><w:r><w:t xml:space="preserve">Table 1. Votes for the committee</w:t></w:r></w:p>
<w:tbl><w:tblPr><w:tblStyle w:val="TableGrid"/><w:tblW w:w="9071" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="647"/><w:gridCol w:w="3888"/><w:gridCol w:w="1296"/><w:gridCol w:w="1620"/><w:gridCol w:w="1620"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/><w:tblHeader/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="647" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">No.</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Candidate</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">For</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1620" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">Share</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1620" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Result</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="647" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Amelia Hart</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">8</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1620" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">88.89%</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1620" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">elected</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="647" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">2</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Ben Okafor</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">7</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1620" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">77.78%</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1620" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">elected</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="647" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">3</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Clara Whitfield</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">7</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1620" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">77.78%</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1620" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">elected</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="647" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">4</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Daniel Price</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">6</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1620" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">66.67%</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1620" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">elected</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="647" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Evelyn Shaw</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1620" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">55.56%</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1620" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">elected</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="647" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">6</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Frank Doyle</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">4</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1620" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">44.44%</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1620" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">not elected</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="647" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">7</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Grace Lim</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">3</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1620" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">33.33%</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1620" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">not elected</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="9071" w:type="dxa"/><w:gridSpan w:val="5"/><w:tcBorders><w:left w:val="nil"/><w:bottom w:val="nil"/><w:right w:val="nil"/></w:tcBorders><w:tcMar><w:left w:w="0" w:type="dxa"/><w:right w:w="0" w:type="dxa"/></w:tcMar></w:tcPr><w:p><w:pPr><w:pStyle w:val="AfterTable"/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="BodyText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">The meeting closed at 8.25 pm on 3 March 2026.</w:t></w:r></w:p>
<w:tbl><w:tblPr><w:tblStyle w:val="Frame"/><w:tblW w:w="9071" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="4535"/><w:gridCol w:w="4536"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="4535" w:type="dxa"/><w:vAlign w:val="bottom"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Office"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">SECRETARY</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="SignatureHint"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">(Signature and full name)</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Signer"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Grace Lim</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4536" w:type="dxa"/><w:vAlign w:val="bottom"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Office"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">CHAIR</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="SignatureHint"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">(Signature and full name)</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Signer"/><w:keepNext/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="9071" w:type="dxa"/><w:gridSpan w:val="2"/><w:tcBorders><w:left w:val="nil"/><w:bottom w:val="nil"/><w:right w:val="nil"/></w:tcBorders><w:tcMar><w:left w:w="0" w:type="dxa"/><w:right w:w="0" w:type="dxa"/></w:tcMar></w:tcPr><w:p><w:pPr><w:pStyle w:val="SentTo"/></w:pPr><w:r><w:t xml:space="preserve">Copies to:</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Receivers"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">All members</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Receivers"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Riverside Community Association</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Receivers"/></w:pPr><w:r><w:t xml:space="preserve">File</w:t></w:r></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="TextEnd"/></w:pPr></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="TextEnd"/></w:pPr></w:p>
<w:sectPr><w:footerReference w:type="first" r:id="footer1"/><w:footerReference w:type="default" r:id="footer2"/><w:pgSz w:w="11906" w:h="16838"/><w:pgMar w:top="1417" w:right="1417" w:bottom="1417" w:left="1417" w:header="709" w:footer="709" w:gutter="0"/><w:pgNumType w:fmt="decimal" w:start="1"/><w:titlePg/></w:sectPr></w:body></w:document>