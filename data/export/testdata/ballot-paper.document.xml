<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"><w:body>
<w:tbl><w:tblPr><w:tblStyle w:val="Frame"/><w:tblW w:w="10772" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="5386"/><w:gridCol w:w="5386"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/><w:trHeight w:val="7852" w:hRule="atLeast"/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="5386" w:type="dxa"/><w:tcBorders><w:bottom w:val="dashed" w:sz="6" w:space="0" w:color="000000"/><w:right w:val="dashed" w:sz="6" w:space="0" w:color="000000"/></w:tcBorders><w:tcMar><w:right w:w="567" w:type="dxa"/></w:tcMar></w:tcPr><w:p><w:pPr><w:pStyle w:val="Centred"/></w:pPr><w:r><w:rPr><w:b/><w:bCs/></w:rPr><w:t xml:space="preserve">BALLOT PAPER</w:t></w:r></w:p>
<w:tbl><w:tblPr><w:tblStyle w:val="TableGrid"/><w:tblW w:w="4819" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="2891"/><w:gridCol w:w="964"/><w:gridCol w:w="964"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/><w:tblHeader/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="2891" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Candidate</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">For</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Against</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/><w:trHeight w:val="758" w:hRule="atLeast"/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="2891" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Amelia Hart</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/><w:trHeight w:val="758" w:hRule="atLeast"/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="2891" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Ben Okafor</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="AfterTable"/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="TextEnd"/></w:pPr></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="5386" w:type="dxa"/><w:tcBorders><w:left w:val="dashed" w:sz="6" w:space="0" w:color="000000"/><w:bottom w:val="dashed" w:sz="6" w:space="0" w:color="000000"/></w:tcBorders><w:tcMar><w:left w:w="567" w:type="dxa"/></w:tcMar></w:tcPr><w:p><w:pPr><w:pStyle w:val="Centred"/></w:pPr><w:r><w:rPr><w:b/><w:bCs/></w:rPr><w:t xml:space="preserve">BALLOT PAPER</w:t></w:r></w:p>
<w:tbl><w:tblPr><w:tblStyle w:val="TableGrid"/><w:tblW w:w="4819" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="2891"/><w:gridCol w:w="964"/><w:gridCol w:w="964"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/><w:tblHeader/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="2891" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Candidate</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">For</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Against</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/><w:trHeight w:val="758" w:hRule="atLeast"/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="2891" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Amelia Hart</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/><w:trHeight w:val="758" w:hRule="atLeast"/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="2891" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Ben Okafor</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="AfterTable"/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="TextEnd"/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/><w:trHeight w:val="7852" w:hRule="atLeast"/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="5386" w:type="dxa"/><w:tcBorders><w:top w:val="dashed" w:sz="6" w:space="0" w:color="000000"/><w:right w:val="dashed" w:sz="6" w:space="0" w:color="000000"/></w:tcBorders><w:tcMar><w:right w:w="567" w:type="dxa"/></w:tcMar></w:tcPr><w:p><w:pPr><w:pStyle w:val="TextEnd"/><w:spacing w:before="547"/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="Centred"/></w:pPr><w:r><w:rPr><w:b/><w:bCs/></w:rPr><w:t xml:space="preserve">BALLOT PAPER</w:t></w:r></w:p>
<w:tbl><w:tblPr><w:tblStyle w:val="TableGrid"/><w:tblW w:w="4819" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="2891"/><w:gridCol w:w="964"/><w:gridCol w:w="964"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/><w:tblHeader/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="2891" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Candidate</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">For</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Against</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/><w:trHeight w:val="758" w:hRule="atLeast"/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="2891" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Amelia Hart</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/><w:trHeight w:val="758" w:hRule="atLeast"/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="2891" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Ben Okafor</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="AfterTable"/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="TextEnd"/></w:pPr></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="5386" w:type="dxa"/><w:tcBorders><w:top w:val="dashed" w:sz="6" w:space="0" w:color="000000"/><w:left w:val="dashed" w:sz="6" w:space="0" w:color="000000"/></w:tcBorders><w:tcMar><w:left w:w="567" w:type="dxa"/></w:tcMar></w:tcPr><w:p><w:pPr><w:pStyle w:val="TextEnd"/><w:spacing w:before="547"/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="Centred"/></w:pPr><w:r><w:rPr><w:b/><w:bCs/></w:rPr><w:t xml:space="preserve">BALLOT PAPER</w:t></w:r></w:p>
<w:tbl><w:tblPr><w:tblStyle w:val="TableGrid"/><w:tblW w:w="4819" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="2891"/><w:gridCol w:w="964"/><w:gridCol w:w="964"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/><w:tblHeader/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="2891" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Candidate</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">For</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Against</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/><w:trHeight w:val="758" w:hRule="atLeast"/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="2891" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Amelia Hart</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/><w:trHeight w:val="758" w:hRule="atLeast"/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="2891" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Ben Okafor</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="964" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="AfterTable"/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="TextEnd"/></w:pPr></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="TextEnd"/></w:pPr></w:p>
<w:sectPr><w:footerReference w:type="first" r:id="footer1"/><w:footerReference w:type="default" r:id="footer2"/><w:pgSz w:w="11906" w:h="16838"/><w:pgMar w:top="567" w:right="567" w:bottom="340" w:left="567" w:header="283" w:footer="283" w:gutter="0"/><w:pgNumType w:fmt="decimal" w:start="1"/><w:titlePg/></w:sectPr></w:body></w:document>